@import io.landfall.bot.state.person.Logins
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param List<Logins.Login> logins
@param String current
@param int minLength
@param boolean changed
@template.layout(texts = texts, person = person, title = texts.get("account.own"), assets = List.of("account.css"), content = @`
  <h1><bdi>${person.name().isEmpty() ? texts.get("account.own") : person.name()}</bdi></h1>
  <p class="hint">${texts.role(person.role())}: ${texts.get("role." + person.role().word())}</p>
  @if(changed)<p class="message" role="status">${texts.get("account.changed")}</p>@endif
  <h2>${texts.get("account.logins")}</h2>
  <table class="files people logins">
    <thead><tr><th scope="col">${texts.get("account.browser")}</th><th scope="col">${texts.get("account.since")}</th><th scope="col">${texts.get("account.actions")}</th></tr></thead>
    <tbody>
      @for(Logins.Login login : logins)
        <tr class="stored">
          <td>${login.browser().isEmpty() ? texts.get("account.browser") : login.browser()} @if(login.id().equals(current))<span class="state">${texts.get("account.this")}</span>@endif</td>
          <td><time datetime="${texts.iso(login.since())}">${texts.iso(login.since())}</time></td>
          <td><form class="remedies" method="post" action="/account/logins/${login.id()}/end"><button>${texts.get(login.id().equals(current) ? "account.logout" : "account.end")}</button></form></td>
        </tr>
      @endfor
    </tbody>
  </table>
  @if(person.hasPassword())
    <h2>${texts.get("account.password")}</h2>
    <form class="card" method="post" action="/account/password" data-send="/account/password" data-then="/account?changed">
      <input type="text" value="${person.name()}" autocomplete="username" hidden>
      <label>${texts.get("account.old-password")} <input type="password" name="old" autocomplete="current-password" required></label>
      @template.account.password(texts = texts, minLength = minLength)
      <button class="main">${texts.get("account.change")}</button>
    </form>
  @endif
`)
