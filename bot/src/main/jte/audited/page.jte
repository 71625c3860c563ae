@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.internal.upgrade.audit.AuditList
@import io.landfall.contract.internal.upgrade.audit.LateAudit
@import java.util.List
@param Texts texts
@param Person person
@param DatasetContract contract
@param AuditList list
@template.layout(texts = texts, person = person, title = texts.get("audited.title"), assets = List.of("overview.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "overview", isBelow = true)
  <h1>${texts.get("audited.title")}</h1>
  <p class="hint">${texts.get(list.hasNews() ? "audited.about" : "audited.nothing")}</p>
  @if(list.remaining() > 0)<p id="remaining" class="message">${texts.get("audited.remaining", list.remaining())}</p>@endif
  @for(LateAudit.Group group : LateAudit.Group.values())
    !{var files = list.of(group);}
    @if(!files.isEmpty())
      <section id="audited-${group.name()}" class="audited">
        <h2>${texts.get("audited.count." + group, files.size())}</h2>
        <p class="hint">${texts.get("audited.advice." + group)}</p>
        @template.audited.again(texts, list, group)
        <ul class="decisions panel">
          @for(var listed : files)<li><div>@template.audited.file(texts, listed)</div></li>@endfor
        </ul>
      </section>
    @endif
  @endfor
`)
