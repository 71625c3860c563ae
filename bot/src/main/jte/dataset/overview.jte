@import io.landfall.bot.campaign.RunChoice
@import io.landfall.bot.file.DigestFiles
@import io.landfall.bot.overview.Needs
@import io.landfall.bot.overview.OverviewTable
@import io.landfall.bot.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.bot.totals.KeptTotals
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.engine.preview.ZoneRequest
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param DatasetContract contract
@param Optional<RunChoice> runs
@param Optional<KeptTotals.Known> known
@param Needs needs
@param List<DigestFiles> backlogs
@template.layout(texts = texts, person = person, title = contract.title(), assets = List.of("overview.css", "picture.js", "picture.css", "campaign.js", "campaign.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "overview")
  @for(DigestFiles backlog : backlogs)
    @template.backlog(texts = texts, files = backlog, title = contract.title())
  @endfor
  !{boolean hasTotals = runs.isEmpty(); var shown = needs.table(); String home = "/datasets/" + contract.dataset();}
  @if(hasTotals && shown.isPresent())
    !{OverviewTable table = shown.get();}
    <dl class="numbers headline" id="headline">
      @template.dataset.period(texts = texts, table = table)
      <div id="grand-total">
        <dt><bdi>${table.measure(texts)}</bdi>, ${texts.get("overview.all-time")}</dt>
        <dd>@template.figure(texts = texts, table = table)</dd>
      </div>
    </dl>
    @for(var remark : table.remarks().all())<p class="message warning"><bdi>${texts.said(remark)}</bdi></p>@endfor
    @for(var hint : table.totals().summed().hints())<p class="hint"><bdi>${texts.said(hint)}</bdi></p>@endfor
  @endif
  @if(ZoneRequest.of(contract).isPresent())<div id="zone" data-load="${home}/zone"></div>@endif
  @if(contract.series().isPresent() && needs.files().stream().anyMatch(each -> each.file().known().doubt().isPresent()))<div id="series" data-load="${home}/series"></div>@endif
  @if(known.isPresent())@template.dataset.lag(texts, known.get())@endif
  <p class="links" id="to-senders">
    @if(!contract.senders().all().isEmpty())
      <a href="${home}/senders">${texts.get("deliveries.open")}</a>
    @elseif(hasTotals && contract.arrival().source().isEmpty())
      <a class="senders" href="${home}/edit#senders">${texts.get("overview.set-up")}</a>
    @endif
    @if(!hasTotals)<a class="senders" id="to-formulas" href="${home}/formulas">${texts.get("campaign.formulas")}</a>@endif
    @if(hasTotals)@template.dataset.closing(texts, needs)@endif
    <a href="${home}/history">${texts.get("changes.title")}</a>
  </p>
  @template.home.decisions(texts = texts, all = List.of(needs), isKnown = shown.isPresent())
  @if(hasTotals && !contract.overview().summaries().figures().isEmpty())<section id="figures" data-load="${home}/figures"></section>@endif
  @if(hasTotals && shown.isPresent() && !shown.get().grid().periods().isEmpty())
    @if(!shown.get().totals().summed().lines().isEmpty())@template.formLines(texts = texts, table = shown.get())@endif
    @template.totals(texts = texts, table = shown.get())
  @endif
  @if(runs.isPresent())
    !{RunChoice choice = runs.get();}
    <section id="runs" data-load="${home}/runs${choice.query(choice.verdict(), choice.from())}">
      <h2>${texts.get("campaign.runs")}</h2>
      <p class="hint"><a href="${home}/runs">${texts.get("picture.loading")}</a></p>
    </section>
  @else
    @template.picture.section(texts = texts, dataset = contract.dataset())
  @endif
`)
