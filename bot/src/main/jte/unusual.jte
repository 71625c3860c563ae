@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.text.Texts
@import io.landfall.bot.text.Wording
@import io.landfall.contract.internal.check.CheckList
@param Texts texts
@param FileView file
@param long inDataset = 1L
!{String kind = file.known().doesNotAddUp() ? "unusual.wrong" : "unusual";}
<div class="question" id="unusual-${file.file().key()}">
  <p class="text"><b>${texts.get(kind + ".title")}</b></p>
  <ul>
    @for(var reason : Wording.folded(file.unusual()))
      <li class="text"><bdi>${texts.said(CheckList.wrongCells(reason).orElse(reason))}</bdi></li>
    @endfor
  </ul>
  @template.parameters(texts, file.file(), file.unusual())
  @if(file.countsInOtherScale())<p class="problem">${texts.get("unusual.scale", file.known().countingRows())}</p>@endif
  <p>${texts.get(kind + ".advice")}</p>
  <div class="actions">
    <button data-post="/files/${file.file().key()}/confirm" data-then="/datasets/${file.file().dataset()}/files">${texts.get(file.known().confirmationKey())}</button>
    <button class="danger" data-post="/files/${file.file().key()}/withdraw" data-ask="${texts.get("withdraw.why")}">${texts.get("withdraw")}</button>
    @if(inDataset > 1)
      <form class="senders" data-send="/datasets/${file.file().dataset()}/confirm" data-then="/datasets/${file.file().dataset()}/files">
        <button name="allFiles" value="true">${texts.get("unusual.confirm-all", inDataset)}</button>
      </form>
    @endif
  </div>
</div>
