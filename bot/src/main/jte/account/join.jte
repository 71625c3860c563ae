@import io.landfall.bot.page.account.AccountLinks
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param AccountLinks.Link link
@param String name
@param String problem
@param int minLength
@template.layout(texts = texts, person = person, title = texts.get("login"), assets = List.of("account.css"), content = @`
  <form class="card alone" method="post">
    <h1>${texts.get(link.personId().isEmpty() ? "account.welcome" : "account.new-password")}</h1>
    @if(link.personId().isEmpty())<p>${texts.get("account.invited", texts.role(link.role()))}</p>@endif
    @if(!problem.isEmpty())<p class="problem" role="alert">${problem}</p>@endif
    <label>${texts.get("account.name")} <input type="text" name="name" value="${name}" autocomplete="username" required readonly="${link.personId().isPresent()}"></label>
    @template.account.password(texts = texts, minLength = minLength)
    <button class="main">${texts.get("account.join")}</button>
  </form>
`)
