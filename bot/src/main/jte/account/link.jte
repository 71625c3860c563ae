@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param String explanation
@param String link
@template.layout(texts = texts, person = person, title = texts.get("account.people"), assets = List.of("account.css", "account.js"), content = @`
  <p class="back"><a href="/people">← ${texts.get("account.people")}</a></p>
  <h1>${texts.get("account.link")}</h1>
  <p>${explanation}</p>
  <pre id="link">${link}</pre>
  <button id="copy" class="main" data-copied="${texts.get("account.copied")}">${texts.get("account.copy")}</button>
`)
