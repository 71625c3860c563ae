@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import java.time.Instant
@import java.util.List
@import java.util.Map
@param Texts texts
@param Person person
@param DatasetContract contract
@param List<DatasetContract> readers
@param Map<String, Long> goes
@param List<String> people
@param Instant until
@template.layout(texts = texts, person = person, title = texts.get("deletion.title"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "settings", isBelow = true)
  <h1>${texts.get("deletion.title")}</h1>
  @if(readers.isEmpty())
    <h2>${texts.get("deletion.goes")}</h2>
    <ul id="goes">
      @for(var each : goes.entrySet())<li>${texts.get("deletion." + each.getKey())}: <b>${texts.number(each.getValue())}</b></li>@endfor
      <li>${texts.get("deletion.rest")}</li>
    </ul>
    @if(!people.isEmpty())<p>${texts.get("deletion.people")} <bdi>${String.join(", ", people)}</bdi></p>@endif
    <h2>${texts.get("deletion.stays")}</h2>
    <ul>
      <li>${texts.get("deletion.inbox", contract.folder())}</li>
      <li>${texts.get("deletion.outbox")}</li>
      @if(contract.arrival().publish().cassandra().isPresent())<li>${texts.get("deletion.cassandra")}</li>@endif
    </ul>
    <p class="message warning">${texts.get("deletion.until")} <time datetime="${texts.iso(until)}">${texts.moment(until)}</time>. ${texts.get("deletion.then")}</p>
    <form class="actions" data-send="/datasets/${contract.dataset()}/delete" data-then="/">
      <button id="delete" class="danger">${texts.get("deletion.title")}</button>
      <a class="button" href="/datasets/${contract.dataset()}/settings">${texts.get("deletion.keep")}</a>
    </form>
  @else
    <p class="message warning">${texts.get("deletion.readers")}</p>
    <ul>@for(DatasetContract reader : readers)<li><a href="/datasets/${reader.dataset()}/settings"><bdi>${reader.title()}</bdi></a></li>@endfor</ul>
  @endif
`)
