@import io.landfall.bot.state.file.ShownState
@import io.landfall.bot.state.file.TextColumns
@import io.landfall.bot.page.link.LinkView
@import io.landfall.bot.notice.receipt.Receipt
@import io.landfall.bot.text.Texts
@param Texts texts
@param TextColumns textColumns
@param String path
@param LinkView.Shown shown
!{ShownState state = shown.file().state(); String address = path + "/files/" + shown.key();}
<div class="outcome ${state.word()}" data-file="${shown.file().fileId()}" data-key="${shown.key()}">
  @if(!shown.file().name().isEmpty())<h2><bdi>${shown.file().name()}</bdi></h2>@endif
  @if(shown.rejects().isPresent())
    <p><strong>${state == ShownState.FAILED ? texts.get("receipt.empty", shown.rejects().get().found().all()) : shown.receipt().get().headline()}</strong></p>
    @if(shown.receipt().flatMap(Receipt::statement).isPresent())
      @template.statement.table(texts = texts, shown = shown.receipt().get().statement().get(), showsCells = true)
    @endif
    @template.link.rows(texts = texts, address = address, rejects = shown.rejects().get())
  @elseif(shown.receipt().isPresent())
    @template.receipt(texts = texts, receipt = shown.receipt().get())
    @if(state == ShownState.FAILED)<p>${texts.get("link.again")}</p>@endif
  @elseif(shown.question().isPresent())
    @template.link.question(texts = texts, textColumns = textColumns, address = address, asked = shown.question().get())
  @elseif(state == ShownState.ASKING)
    <p><strong>${texts.get("link.owner")}</strong></p>
    <p>${texts.get("link.owner.hint")}</p>
  @else
    <p>${texts.get("link.working")}</p>
    <progress aria-label="${texts.get("link.state.working")}"></progress>
  @endif
  @if(shown.corrected().all() > 0)
    @template.link.corrected(texts = texts, address = address, rows = shown.corrected())
  @endif
</div>
