@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@param Texts texts
@param Person person
@template.layout(texts = texts, person = person, title = texts.get("missing"), content = @`
  <h1>${texts.get("missing")}</h1>
  <p><a href="/">${texts.get("home.title")}</a></p>
`)
