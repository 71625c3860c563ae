@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.state.file.ShownState
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param String dataset
@param String datasetTitle
@param List<FileView> files
@param boolean hasMore
@template.layout(texts = texts, person = person, title = texts.get("rejects.all"), assets = List.of("rejects.css", "rejects.js"), content = @`
  @template.dataset.tabs(texts = texts, dataset = dataset, title = datasetTitle, current = "files", isBelow = true)
  <h1>${texts.get("rejects.all")}</h1>
  <div id="rejects">
    @for(FileView file : files)
      !{String address = "/rejects/" + dataset + "/" + file.file().fileId();}
      <section id="file-${file.file().fileId()}">
        <h2><a href="${address}"><bdi>${file.file().name()}</bdi></a> <small><bdi>${file.sender()}</bdi></small></h2>
        @if(file.state() != ShownState.PARTLY)<p class="${file.state().word()}">@template.standing(texts, file)</p>@endif
        <div data-load="${address}/cells"><p class="hint">${texts.get("rows.pending")}</p></div>
      </section>
    @endfor
    @if(hasMore)
      <p id="more"><a href="/datasets/${dataset}/files?show=attention">${texts.get("rejects.all.more")}</a></p>
    @elseif(files.isEmpty())
      <p id="none" class="message">${texts.get("rejects.all.none")} <a href="/datasets/${dataset}">${texts.get("rejects.to-totals")}</a></p>
    @endif
    @if(!files.isEmpty())
      <p id="save" class="send"><button id="correct" type="button" class="main" disabled>${texts.get("rejects.send")}</button></p>
    @endif
  </div>
`)
