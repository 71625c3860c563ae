@import io.landfall.bot.page.link.LinkView
@import io.landfall.bot.text.Texts
@import io.landfall.bot.upload.SenderInbox
@param Texts texts
@param LinkView view
@template.link.frame(texts = texts, title = view.dataset(), content = @`
  <h1><bdi>${view.dataset()}</bdi></h1>
  <p class="hint"><bdi>${texts.get("link.from", view.sender())}</bdi></p>
  <section id="owed">
    @if(!view.owed().isEmpty())
      <h2>${texts.get("link.expected")}</h2>
      <ul class="entries">
        !{int older = Math.max(0, view.owed().size() - 2);}
        @if(older > 0)<li><small>${texts.get("link.older", String.join(", ", view.owed().stream().limit(older).map(LinkView.Owed::period).toList()))}</small></li>@endif
        @for(LinkView.Owed owed : view.owed().subList(older, view.owed().size()))
          <li><b>${owed.period()}</b>
            @if(owed.due().isPresent())<span class="${owed.isLate() ? "overdue" : ""}">${texts.get(owed.isLate() ? "link.late" : "link.due")} <time datetime="${texts.iso(owed.due().get())}">${texts.moment(owed.due().get())}</time></span>@endif</li>
        @endfor
      </ul>
    @endif
    @for(LinkView.Shown file : view.returned())
      <div class="outcome waiting">
        <h2><bdi>${file.file().name()}</bdi></h2>
        @template.receipt(texts = texts, receipt = file.receipt().get())
      </div>
    @endfor
  </section>
  <section id="drop" class="drop" data-address="${view.path()}" data-sending="${texts.get("link.sending")}" data-sent="${texts.get("link.sent")}" data-offline="${texts.get("link.offline")}" data-unavailable="${texts.get("link.unavailable")}" data-unchanged="${texts.get("link.unchanged")}">
    <label class="button main">${texts.get("link.choose")}<input id="chosen" type="file" multiple></label>
    <span class="hint with-mouse">${texts.get("link.or-drop")}</span>
    @if(view.hasTemplate())<a id="template" class="button" href="${view.path()}/template">${texts.get("link.template")}</a>@endif
    <small>${texts.get("link.limits", SenderInbox.MAX_MEGABYTES, SenderInbox.MAX_FILES_AN_HOUR)}</small>
    <noscript>${texts.get("link.no-script")}</noscript>
    <p id="progress" role="status"></p>
    <p class="problem" role="alert"></p>
  </section>
  <dialog id="same" aria-labelledby="same-text">
    <form method="dialog">
      <p id="same-text"></p>
      <button value="keep">${texts.get("link.same.keep")}</button>
      <button value="replace">${texts.get("link.same.replace")}</button>
      <button value="" class="quiet">${texts.get("link.same.cancel")}</button>
    </form>
  </dialog>
  <section id="result" aria-live="polite">
    @if(view.shown().isPresent())
      @template.link.result(texts = texts, textColumns = view.textColumns(), path = view.path(), shown = view.shown().get())
    @endif
  </section>
  <section id="files">
    @if(view.isChanging())<span id="changing" hidden></span>@endif
    @if(!view.files().isEmpty())
      <h2>${texts.get("link.files")}</h2>
      <ul class="entries">
        @for(LinkView.Listed file : view.files())
          <li class="${file.state().word()}">
            <span><a href="${view.path()}?file=${file.fileId()}#result"><bdi>${file.name()}</bdi></a>
              @if(file.since().isPresent())<small><time datetime="${texts.iso(file.since().get())}">${texts.moment(file.since().get())}</time></small>@endif</span>
            <span class="state">${texts.get("link.state." + file.state().word())}</span>
          </li>
        @endfor
      </ul>
    @endif
  </section>
  <p><small>${texts.get("link.private")}</small></p>
  <script src="/assets/link.js" defer></script>
`)
