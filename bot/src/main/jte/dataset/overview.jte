@import io.landfall.bot.page.campaign.RunChoice
@import io.landfall.bot.state.file.DigestFiles
@import io.landfall.bot.page.overview.Needs
@import io.landfall.bot.page.overview.OverviewTable
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.bot.state.totals.KeptTotals
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.internal.upgrade.audit.LateAudit
@import io.landfall.drafting.preview.ZoneRequest
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param DatasetContract contract
@param Optional<RunChoice> runs
@param Optional<KeptTotals.Known> known
@param Needs needs
@param List<DigestFiles.Progress> backlogs
@template.layout(texts = texts, person = person, title = contract.title(), assets = List.of("overview.css", "picture.js", "picture.css", "campaign.js", "campaign.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "overview")
  !{boolean hasTotals = runs.isEmpty(); var shown = needs.table().filter(any -> hasTotals); String home = "/datasets/" + contract.dataset();}
  !{var filled = shown.filter(table -> !table.grid().periods().isEmpty());}
  @if(shown.isPresent())
    !{OverviewTable table = shown.get();}
    <div class="panel" id="glance">
      <dl class="numbers headline" id="headline">
        @template.dataset.period(texts = texts, table = table)
        <div id="grand-total">
          <dt><bdi>${table.measure(texts)}</bdi>, ${texts.get("overview.all-time")}</dt>
          <dd>@template.figure(texts = texts, table = table)</dd>
        </div>
      </dl>
      @template.dataset.chart(texts, table)
      @for(var hint : table.totals().summed().hints())<p class="hint"><bdi>${texts.said(hint)}</bdi></p>@endfor
    </div>
  @endif
  @if(known.isPresent())@template.dataset.lag(texts, known.get())@endif
  @for(var backlog : backlogs)
    @template.backlog(texts = texts, progress = backlog, title = contract.title())
  @endfor
  <p class="links" id="to-senders">
    @if(needs.count() > 0)<a class="to-decide" href="#needs">${texts.get("home.decisions", needs.count())}</a>@endif
    <a class="to-decide" id="to-zone" href="#zone">${texts.get("overview.zone.check")}</a>
    @if(!contract.senders().all().isEmpty())
      <a href="${home}/senders">${texts.get("deliveries.open")}</a>
    @elseif(hasTotals && contract.arrival().source().isEmpty())
      <a class="senders" href="${home}/edit#senders">${texts.get("overview.set-up")}</a>
    @endif
    @if(!hasTotals)<a class="senders" id="to-formulas" href="${home}/formulas">${texts.get("campaign.formulas")}</a>@endif
    @if(hasTotals)@template.dataset.closing(texts, needs)@endif
    @if(needs.audited().hasNews())
      !{int unaudited = needs.audited().of(LateAudit.Group.UNAUDITED).size();}
      <a id="to-audit" href="${home}/audit">${unaudited > 0 ? texts.get("audited.count.UNAUDITED", unaudited) : texts.get("audited.title")}</a>
    @endif
    <a href="${home}/history">${texts.get("changes.title")}</a>
  </p>
  @if(filled.isPresent())@template.totals(texts = texts, table = filled.get())@endif
  @if(runs.isPresent())
    !{RunChoice choice = runs.get();}
    <section id="runs" data-load="${home}/runs${choice.query(choice.verdict(), choice.from())}">
      <h2>${texts.get("campaign.runs")}</h2>
      <p class="hint"><a href="${home}/runs">${texts.get("picture.loading")}</a></p>
    </section>
  @endif
  @template.home.decisions(texts = texts, all = List.of(needs), isKnown = needs.table().isPresent())
  @if(ZoneRequest.of(contract).isPresent())<div id="zone" data-load="${home}/zone"></div>@endif
  @if(contract.series().isPresent() && needs.files().stream().anyMatch(each -> each.file().known().doubt().isPresent()))<div id="series" data-load="${home}/series"></div>@endif
  @if(filled.isPresent())@template.statement.onOverview(texts = texts, table = filled.get())@endif
  @if(hasTotals)
    @if(!contract.overview().summaries().figures().isEmpty())<section id="figures" data-load="${home}/figures"></section>@endif
    @if(filled.isPresent() && !filled.get().totals().summed().lines().isEmpty())@template.formLines(texts = texts, table = filled.get())@endif
    @template.picture.section(texts = texts, dataset = contract.dataset())
  @endif
`)
