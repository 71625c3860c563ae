@import io.landfall.bot.page.formula.ShownItems
@import io.landfall.bot.page.formula.Vocabulary
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param ShownItems items
@param Vocabulary vocabulary
@param String changes
@param List<String> notes
!{String address = "/datasets/" + items.contract().dataset(); String title = items.pageTitle();}
@template.layout(texts = texts, person = person, title = title, assets = List.of("formulas.js", "editor.css", "picture.css", "formulas.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = items.contract().dataset(), title = items.contract().title(), current = "settings", isBelow = true)
  <h1>${title}</h1>
  <div id="formulas" data-keep data-address="${address}" data-contract="${items.contract().sha256()}"
      data-parameter="${texts.get("formulas.parameter")}" data-suggestions="${texts.get("formulas.suggestions")}" data-discard="${texts.get("formulas.discard")}">
    <p class="message" id="to-builder" hidden>${texts.get("forms.lookup")} <a>${texts.get("forms.back")}</a></p>
    @template.formulas.items(texts, items, vocabulary, changes, notes)
    <p class="actions bar" id="unsaved" hidden>
      <button class="main" id="save">${texts.get("editor.save")}</button>
      <button id="undo">${texts.get("formulas.undo")}</button>
      <span class="hint">${texts.get("formulas.unsaved")}</span>
    </p>
  </div>
`)
