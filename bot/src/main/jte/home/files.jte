@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.state.file.ShownQuestion
@import io.landfall.bot.state.file.ShownState
@import io.landfall.bot.page.overview.Needs
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.history.FileStatus
@param Texts texts
@param Needs.AboutFiles decision
@param boolean namesDataset
!{FileView file = decision.file(); String address = "/files/" + file.file().key();}
<li class="${file.state().word()}" data-key="${file.file().key()}">
  <div>
    @if(file.state() != ShownState.PROPOSED)@template.home.place(file.file().dataset(), file.dataset(), namesDataset)@endif
    <a href="${address}"><bdi>${file.file().name()}</bdi></a>
    @if(decision.count() > 1)${texts.get("home.more-files", decision.count() - 1)}@endif
    @template.standing(texts = texts, file = file)
    @if(file.state() == ShownState.PROPOSED)
      <small>${texts.get("home.effect.proposed")}</small>
    @elseif(!file.counts())
      <small>${texts.get(decision.asked().map(open -> open.isAcceptance() ? "version.held" : "home.effect.asking").orElse("version.not-counting"))}</small>
    @elseif(file.is(FileStatus.AMBER))
      <small>${texts.get("version.amber")}</small>
    @endif
    @if(file.counts() && file.rows().quarantined() > 0)
      <small>${texts.get("home.effect.rejected", file.rows().quarantined(), file.rows().read())}</small>
    @endif
  </div>
  @if(decision.asked().isEmpty())
    @template.remedies(texts = texts, file = file, dismissed = false, correctsAllFiles = file.state() == ShownState.PARTLY)
  @elseif(decision.asked().get().isDoubt())
    @template.answers(texts = texts, asked = decision.asked().get())
  @else
    !{ShownQuestion asked = decision.asked().get();}
    <div class="remedies senders">
      @for(int answer = 0; answer < asked.question().choices().size(); answer++)
        <button data-post="/files/${asked.file().key()}/answer/${asked.action(answer, asked.isAboutHeaders() && asked.canLast(answer))}"><bdi>${texts.said(asked.answer(answer))}</bdi></button>
      @endfor
      <a href="${asked.shared() ? "/questions" : address}">${texts.get("home.compare")}</a>
    </div>
  @endif
</li>
