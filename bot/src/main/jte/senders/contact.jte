@import io.landfall.bot.state.contact.Contact
@import io.landfall.bot.state.contact.Contacts
@import io.landfall.bot.mail.MailFailures
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import java.net.URLEncoder
@import java.nio.charset.StandardCharsets
@import java.util.List
@param Texts texts
@param Person person
@param DatasetContract contract
@param Contact contact
@param boolean hasMail
@param boolean hasTelegram
@param List<MailFailures.Failure> unsent
!{String home = "/datasets/" + contract.dataset();}
@template.layout(texts = texts, person = person, title = contact.sender(), assets = List.of("senders.css", "senders.js", "link-buttons.css", "link-buttons.js"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "overview", isBelow = true)
  <p class="back"><a href="${home}/senders">${texts.get("deliveries.title")}</a></p>
  <h1><bdi>${contact.sender()}</bdi></h1>
  <section data-load="${home}/link?sender=${URLEncoder.encode(contact.sender(), StandardCharsets.UTF_8)}"></section>
  <h2>${texts.get("contact.messages")}</h2>
  @for(MailFailures.Failure mail : unsent)
    @if(mail.affects(contact.email()))<p class="message">${mail.inWords(texts)}</p>@endif
  @endfor
  <form id="contact" class="panel" data-send="${home}/senders/contact">
    <input type="hidden" name="sender" value="${contact.sender()}">
    <label class="field">${texts.get("contact.email")} <input type="email" name="email" value="${contact.email()}" autocomplete="off"></label>
    @if(!hasMail)<small>${texts.get("contact.no-mail")} <a href="/manual/server/messages">${texts.get("manual.how")}</a></small>@endif
    <label class="field">${texts.get("contact.language")}
      <select name="language">
        <option value="">${texts.get("contact.automatic")}</option>
        @for(String language : Texts.LANGUAGES)
          <option value="${language}" selected="${language.equals(contact.language())}">${texts.get("language." + language)}</option>
        @endfor
      </select>
    </label>
    <label><input type="checkbox" name="receipts" checked="${contact.receipts()}"> ${texts.get("contact.receipts")}</label>
    <label><input type="checkbox" name="reminders" checked="${contact.reminders()}"> ${texts.get("contact.reminders")}</label>
    @if(contract.arrival().deliveries().isEmpty() || !contract.senders().expected().contains(contact.sender()))
      <small>${texts.get("contact.no-deadline")} <a href="${home}/edit#senders">${texts.get("deliveries.edit")}</a></small>
    @endif
    <button class="main">${texts.get("contact.save")}</button>
  </form>
  <h2>Telegram</h2>
  <p class="hint">${texts.get(hasTelegram ? "contact.chat" : "contact.no-telegram")}</p>
  @if(contact.telegram().isPresent())
    <form id="disconnect" data-send="${home}/senders/disconnect">
      <p><bdi>${texts.get("contact.connected", contact.telegramName(), contact.telegram().get().toString())}</bdi></p>
      <button class="danger" name="sender" value="${contact.sender()}">${texts.get("contact.disconnect")}</button>
    </form>
  @elseif(hasTelegram)
    <button id="invite" value="${contact.sender()}" data-invite="${home}/senders/invite">${texts.get("contact.invite")}</button>
  @endif
  <dialog id="invitation" aria-label="${texts.get("contact.invite")}">
    <form method="dialog">
      <label class="field">${texts.get("contact.invitation", Contacts.INVITED.toDays())} <input type="text" readonly></label>
      <p><button>${texts.get("contact.close")}</button></p>
    </form>
  </dialog>
`)
