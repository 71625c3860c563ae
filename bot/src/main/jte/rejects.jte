@import io.landfall.bot.state.person.Person
@import io.landfall.bot.page.rejects.RejectsView
@import io.landfall.bot.text.Texts
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param Optional<RejectsView> rejects
@param String message
@param String datasetTitle
@template.layout(texts = texts, person = person, title = texts.get("rejects"), assets = List.of("rejects.css", "rejects.js"), content = @`
  @if(rejects.isEmpty())
    <p class="back"><a href="/files">${texts.get("files")}</a></p>
    <h1>${texts.get("rejects")}</h1>
    @template.pending(texts = texts, message = message)
  @else
    !{RejectsView view = rejects.get();}
    @template.dataset.tabs(texts = texts, dataset = view.found().file().dataset(), title = datasetTitle, current = "files", isBelow = true)
    <p class="back"><a href="/files/${view.found().file().key()}"><bdi>${view.found().file().name()}</bdi></a></p>
    <h1>${texts.get("rejects")}</h1>
    <div id="rejects" data-etag="${view.etag()}">
      @if(view.found().all() == 0)
        <p id="none" class="message">${texts.get("rejects.none")} <a href="/files">${texts.get("rejects.to-files")}</a></p>
      @else
        <p>${texts.get("rejects.how", view.found().all())} <a href="/rejects/${view.found().file().dataset()}">${texts.get("rejects.all")}</a></p>
        @for(var cause : view.overview().causes())
          @template.rejectCause(texts = texts, view = view, cause = cause)
        @endfor
        @template.rejectRows(texts = texts, view = view)
      @endif
      @if(!view.overview().corrections().isEmpty())
        <h2>${texts.get("rejects.made")}</h2>
        <ul id="made">
          @for(var made : view.overview().corrections())
            <li><bdi>${texts.said(made)}</bdi></li>
          @endfor
        </ul>
        <p class="senders"><a href="/datasets/${view.found().file().dataset()}/corrections/${view.found().file().key()}">${texts.get("cells.corrections")}</a></p>
      <p><button id="undo" class="danger" data-post="${view.path()}/reprocess?withoutCorrections=true" data-confirm="${texts.get("rejects.undo.sure")}">${texts.get("rejects.undo")}</button></p>
      @endif
      @if(!view.overview().lasting().isEmpty())
        <h2>${texts.get("rejects.lasting.all")}</h2>
        <ul id="lasting">
          @for(var lasting : view.overview().lasting())
            <li><bdi>${texts.said(lasting.replacement().inWords(lasting.title()))}</bdi>
              <button data-post="${view.stop(lasting.replacement())}" data-then="${view.path()}">${texts.get("rejects.lasting.stop")}</button></li>
          @endfor
        </ul>
      @endif
    </div>
  @endif
`)
