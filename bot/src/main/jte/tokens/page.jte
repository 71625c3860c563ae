@import io.landfall.bot.api.Token
@import io.landfall.bot.api.TokenPage
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Role
@import java.util.List
@param Texts texts
@param Person person
@param String dataset
@param String title
@param List<Token> tokens
@param String api
@param String made
@param String problem
@template.layout(texts = texts, person = person, title = texts.get("tokens.title"), assets = made.isEmpty() ? List.of("account.css", "tokens.css") : List.of("account.css", "tokens.css", "account.js"), content = @`
@template.dataset.tabs(texts = texts, dataset = dataset, title = title, current = "settings", isBelow = true)
<div class="tokens" id="tokens">
  <h1>${texts.get("tokens.title")}</h1>
  <p class="hint">${texts.get("tokens.about")}</p>
  <div id="made" data-keep>
    @if(!problem.isEmpty())<p class="problem" role="alert">${problem}</p>@endif
    @if(!made.isEmpty())
      <div class="card">
        <p role="status">${texts.get("tokens.made")}</p>
        <pre id="link">${made}</pre>
        <button id="copy" class="main" data-copied="${texts.get("tokens.copied")}">${texts.get("tokens.copy")}</button>
      </div>
    @endif
  </div>
  @if(!tokens.isEmpty())
    <h2>${texts.get("tokens.list")}</h2>
    <table class="files people">
      <thead><tr><th scope="col">${texts.get("tokens.token")}</th><th scope="col">${texts.get("tokens.access")}</th><th scope="col">${texts.get("account.actions")}</th></tr></thead>
      <tbody>
        @for(Token token : tokens)
          <tr class="stored" data-key="${token.id()}">
            <td><bdi>${token.name()}</bdi> <small>${texts.get("tokens.made-at")} <time datetime="${texts.iso(token.madeAt())}">${texts.iso(token.madeAt())}</time>@if(!token.maker().name().isEmpty()) · <bdi>${token.maker().name()}</bdi>@endif</small></td>
            <td>${texts.get("tokens." + token.role().word())}
              <small>@if(token.usedAt().isPresent())${texts.get("tokens.used")} <time datetime="${texts.iso(token.usedAt().get())}">${texts.iso(token.usedAt().get())}</time>@else${texts.get("tokens.unused")}@endif</small></td>
            <td><form class="remedies" data-send="/datasets/${dataset}/tokens/${token.id()}/revoke" data-then="/datasets/${dataset}/tokens" data-confirm="${texts.get("tokens.confirm", token.name())}"><button>${texts.get("tokens.revoke")}</button></form></td>
          </tr>
        @endfor
      </tbody>
    </table>
  @endif
  <h2>${texts.get("tokens.new")}</h2>
  <form id="new-token" class="card" method="post" action="/datasets/${dataset}/tokens" data-keep>
    <label>${texts.get("tokens.name")} <input name="name" maxlength="${TokenPage.MAX_NAME_LENGTH}" placeholder="${texts.get("tokens.example")}" autocomplete="off" required></label>
    <fieldset>
      <legend>${texts.get("tokens.access")}</legend>
      <label><input type="radio" name="access" value="read" checked> ${texts.get("tokens.viewer")}</label>
      @if(person.role() != Role.VIEWER)<label><input type="radio" name="access" value="send"> ${texts.get("tokens.sender")}</label>@endif
    </fieldset>
    <button class="main">${texts.get("tokens.make")}</button>
  </form>
  <h2>${texts.get("tokens.excel")}</h2>
  <ol>
    <li>${texts.get("tokens.excel.address")}<pre>${api}/rows.xlsx</pre></li>
    <li>${texts.get("tokens.excel.login")}</li>
    <li>${texts.get("tokens.excel.refresh")}</li>
  </ol>
  <details>
    <summary>${texts.get("tokens.scripts")}</summary>
    <p>${texts.get("tokens.viewer")} (csv, xlsx, parquet, json):</p>
    <pre>curl -f -H "Authorization: Bearer $TOKEN" -O ${api}/rows.csv</pre>
    <p>${texts.get("tokens.sender")}:</p>
    <pre>curl -i -H "Authorization: Bearer $TOKEN" -T march.xlsx ${api}/files/</pre>
    <p><a href="/api/openapi.yaml">${texts.get("tokens.openapi")}</a></p>
  </details>
</div>
`)
