@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param boolean hasTelegram
@param String name = ""
@param String next = "/"
@param String problem = ""
@template.layout(texts = texts, person = person, title = texts.get("login"), assets = List.of("account.css"), content = @`
  <form class="card alone" method="post" action="/login">
    <h1>${texts.get("login")}</h1>
    @if(!problem.isEmpty())<p class="problem" role="alert">${problem}</p>@endif
    <input type="hidden" name="next" value="${next}">
    <label>${texts.get("account.name")} <input type="text" name="name" value="${name}" autocomplete="username" autocapitalize="none" required autofocus="${name.isEmpty()}"></label>
    <label>${texts.get("account.password")} <input type="password" name="password" autocomplete="current-password" required autofocus="${!name.isEmpty()}"></label>
    <button class="main">${texts.get("login")}</button>
    <small>${texts.get("account.forgot")} <code>./landfall login</code></small>
    @if(hasTelegram)<small>${texts.get("account.telegram")}</small>@endif
  </form>
`)
