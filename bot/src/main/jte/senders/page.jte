@import io.landfall.bot.state.contact.Contact
@import io.landfall.bot.mail.MailFailures
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.page.sender.ContactPages
@import io.landfall.bot.page.sender.DeliveryTable
@import io.landfall.bot.template.TemplateWorkbook
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Role
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.template.TemplateLayout
@import java.time.LocalDate
@import java.util.List
@import java.util.Map
@import java.util.Optional
@param Texts texts
@param Person person
@param DatasetContract contract
@param int skipped
@param Optional<String> failure
@param Optional<DeliveryTable> shown
@param Map<String, Contact> contacts
@param List<MailFailures.Failure> unsent
!{String home = "/datasets/" + contract.dataset(); List<LocalDate> periods = shown.map(DeliveryTable::periods).orElse(List.of());}
@template.layout(texts = texts, person = person, title = texts.get("deliveries.title"), assets = List.of("senders.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "overview", isBelow = true)
  <h1>${texts.get("deliveries.title")}</h1>
  <p class="hint admins">${texts.get("deliveries.what")}</p>
  @if(failure.isPresent())
    <p class="message">${texts.get("overview.failed", failure.get())}</p>
  @elseif(shown.isEmpty())
    <p class="hint">${texts.get("overview.counting")}</p>
  @endif
  <div class="wide" id="deliveries" tabindex="0" role="region" aria-label="${texts.get("deliveries.title")}">
    <table>
      <thead><tr>
        <th scope="col">${texts.get("overview.sender")}</th>
        @for(LocalDate period : periods)
          !{var grid = shown.orElseThrow().grid();}
          <th scope="col" data-in-view="${period.equals(periods.get(periods.size() - 1)) ? "true" : null}">${grid.title(period, texts)}
            @if(contract.arrival().deliveries().isPresent())
              <small title="${grid.deadline(period, texts)}">${texts.get("deliveries.due", texts.day(LocalDate.ofInstant(grid.rules().on(period).due(), grid.rules().zone())))}</small>
            @endif
          </th>
        @endfor
      </tr></thead>
      <tbody>
        @for(String sender : contract.senders().names())
          !{Contact contact = contacts.get(sender);}
          <tr data-key="sender ${sender}">
            <th scope="row">
              @if(person.role() == Role.ADMIN)<a href="${ContactPages.address(contract.dataset(), sender)}"><bdi>${sender}</bdi></a>@else<bdi>${sender}</bdi>@endif
              @if(contact != null && contact.isReachable())
                <small>${contact.receipts() ? texts.get("deliveries.receipts") : ""}${contact.receipts() && contact.reminders() ? ", " : ""}${contact.reminders() ? texts.get("deliveries.reminders") : ""}</small>
                @if(unsent.stream().anyMatch(mail -> mail.affects(contact.email())))<small class="unsent">${texts.get("deliveries.unsent")}</small>@endif
              @endif
            </th>
            @for(LocalDate period : periods)
              @template.senders.cell(texts = texts, cell = shown.orElseThrow().cell(sender, period), zone = shown.orElseThrow().grid().rules().zone())
            @endfor
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
  <p class="pages">
    @if(shown.filter(DeliveryTable::hasOlder).isPresent())<a href="${home}/senders?from=${skipped + DeliveryTable.MAX_PERIODS}">${texts.get("overview.older")}</a>@endif
    @if(skipped > 0)<a href="${home}/senders?from=${Math.max(0, skipped - DeliveryTable.MAX_PERIODS)}">${texts.get("overview.newer")}</a>@endif
  </p>
  !{boolean hasTemplate = TemplateWorkbook.fits(contract);}
  <p class="actions">
    @if(hasTemplate)<a class="button" href="${home}/senders/template">${texts.get("deliveries.template")}</a>@endif
    <a class="button senders" href="${home}/edit#senders">${texts.get("deliveries.edit")}</a>
  </p>
  @if(!hasTemplate)
    <p class="hint">${texts.get(TemplateLayout.isReadBy(contract) ? "deliveries.no-pattern" : "deliveries.no-template")}</p>
  @endif
`)
