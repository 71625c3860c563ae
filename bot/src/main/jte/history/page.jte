@import io.landfall.bot.page.history.HistoryPages.Line
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.message.Message
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param DatasetContract contract
@param List<Line> lines
@param Optional<Long> older
@param boolean isFirst
@param Message empty
!{String address = "/datasets/" + contract.dataset();}
@template.layout(texts = texts, person = person, title = texts.get("changes.title"), assets = List.of("changes.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "files", isBelow = true)
  <h1>${texts.get("changes.title")}</h1>
  <p class="${lines.isEmpty() ? "empty" : "hint"}">${lines.isEmpty() ? texts.said(empty) : texts.get("changes.hint")}</p>
  <ol class="changes">
    @for(Line line : lines)
      !{var change = line.change(); String at = texts.iso(change.cause().at()); String summary = texts.said(change.summary());}
      <li id="change-${change.number()}">
        <div>
          <small>${texts.get("changes.number", Long.toString(change.number()))} · <time datetime="${at}">${at}</time> · <bdi>${texts.said(change.action())}</bdi></small>
          <p class="summary">${summary}</p>
          <ul>
            @for(var version : line.versions())
              !{var file = version.file();}
              <li>
                <span><a href="${address}/files/${version.path()}"><bdi>${file.name()}</bdi></a> <small>${texts.said(version.inWords())}</small></span>
                @if(version.isKept())
                  <span class="remedies senders">
                    <a class="button" href="${address}/versions/${file.key()}/original">${texts.get("version.download")}</a>
                    @if(version.canCountAgain())
                      <button data-post="${address}/versions/${file.key()}/reinstate" data-confirm="${texts.get("changes.reinstate.sure", file.name())}">${texts.get("version.reinstate")}</button>
                    @endif
                  </span>
                @endif
              </li>
            @endfor
            @if(change.moreVersions() > 0)
              <li><a href="/datasets/${contract.dataset()}/files">${texts.get("changes.more", change.moreVersions())}</a></li>
            @endif
          </ul>
        </div>
        @if(line.offersUndo())
          <button data-post="${address}/history/${change.number()}/undo" data-confirm="${texts.get("changes.undo.sure", summary)}">${texts.get("changes.undo")}</button>
        @endif
      </li>
    @endfor
  </ol>
  <p class="pages">
    @if(!isFirst)<a href="${address}/history">${texts.get("changes.newest")}</a>@endif
    @if(older.isPresent())<a href="${address}/history?before=${older.get()}">${texts.get("older")}</a>@endif
  </p>
`)
