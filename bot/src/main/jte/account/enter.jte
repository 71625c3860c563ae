@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@template.layout(texts = texts, person = person, title = texts.get("login"), assets = List.of("account.css"), content = @`
  <form class="card alone" method="post">
    <h1>${texts.get("account.welcome")}</h1>
    <button class="main">${texts.get("login")}</button>
  </form>
`)
