@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.text.Texts
@param Texts texts
@param FileView file
@param long inDataset = 1L
<div class="question" id="unusual-${file.file().key()}">
  <p class="text"><b>${texts.get("unusual.title")}</b></p>
  <ul>
    @for(var reason : file.unusual())
      <li class="text"><bdi>${texts.said(reason)}</bdi></li>
    @endfor
  </ul>
  @template.parameters(texts, file.file(), file.unusual())
  @if(file.countsInOtherScale())<p class="problem">${texts.get("unusual.scale", file.known().countingRows())}</p>@endif
  <p>${texts.get("unusual.advice")}</p>
  <div class="actions">
    <button data-post="/files/${file.file().key()}/confirm" data-then="/datasets/${file.file().dataset()}/files">${texts.get("unusual.confirm")}</button>
    <button class="danger" data-post="/files/${file.file().key()}/withdraw" data-ask="${texts.get("withdraw.why")}">${texts.get("withdraw")}</button>
    @if(inDataset > 1)
      <form class="senders" data-send="/datasets/${file.file().dataset()}/confirm" data-then="/datasets/${file.file().dataset()}/files">
        <button name="allFiles" value="true">${texts.get("unusual.confirm-all", inDataset)}</button>
      </form>
    @endif
  </div>
</div>
