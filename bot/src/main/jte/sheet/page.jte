@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.layout.FileRef
@import java.util.List
@param Texts texts
@param Person person
@param FileRef file
@template.layout(texts = texts, person = person, title = texts.get("sheet.title"), assets = List.of("tabulator/style.css", "grid.css", "sheet.css", "sheet.js"), content = @`
  <p class="back"><a href="/files/${file.key()}"><bdi>${file.name()}</bdi></a></p>
  <h1>${texts.get("sheet.title")}</h1>
  <p class="hint">${texts.get("sheet.hint")}</p>
  <div id="sheet" data-keep aria-busy="true">
    <p id="reading" role="status">${texts.get("sheet.reading")}</p>
    <div id="failure" class="message warning" role="alert" hidden><p id="cause"></p><button id="retry">${texts.get("sheet.retry")}</button></div>
    <div id="view"></div>
  </div>
`)
