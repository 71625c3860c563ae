@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.time.Instant
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param String dataset
@param String sender
@param boolean isPublic
@param Optional<Instant> madeAt
@template.layout(texts = texts, person = person, title = sender, assets = List.of("link-buttons.css", "link-buttons.js"), content = @`
  <h2>${texts.get("link.title")}</h2>
  <p>${texts.get("link.about")} @if(!isPublic)${texts.get("link.local")} <a href="/manual/server/people">${texts.get("manual.how")}</a>@endif</p>
  <div id="new-link" class="message" data-keep="link" hidden>
    <label>${texts.get("link.once")} <textarea readonly></textarea></label>
    <button id="copy-link" class="main" data-copied="${texts.get("link.copied")}">${texts.get("link.copy")}</button>
  </div>
  @if(madeAt.isPresent())<p>${texts.get("link.since")} <time datetime="${texts.iso(madeAt.get())}"></time></p>@endif
  <div class="actions admins">
    <button id="make-link" data-address="/datasets/${dataset}/link" data-sender="${sender}" data-confirm="${madeAt.isPresent() ? texts.get("link.confirm") : ""}">${texts.get(madeAt.isPresent() ? "link.renew" : "link.make")}</button>
    @if(madeAt.isPresent())
      <form id="revoke-link" data-send="/datasets/${dataset}/unlink" data-confirm="${texts.get("link.confirm")}">
        <button class="danger" name="sender" value="${sender}">${texts.get("link.revoke")}</button>
      </form>
    @endif
  </div>
`)
