@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.page.overview.Card
@import io.landfall.bot.page.overview.OverviewTable
@import io.landfall.bot.text.Texts
@import java.util.Optional
@param Texts texts
@param Card card
!{String dataset = card.needs().dataset(); String home = "/datasets/" + dataset;}
<article class="dataset-card panel" data-key="card ${dataset}">
  <h3 class="waiting"><a href="${home}"><bdi>${card.needs().title()}</bdi></a>
    @if(card.isPaused())<span class="state">${texts.get("dataset.paused")}</span>@endif</h3>
  @if(card.needs().table().isPresent())
    !{OverviewTable table = card.needs().table().get();}
    <dl class="numbers headline">
      @template.dataset.period(texts = texts, table = table, hasTotal = !card.hasRuns(), suffix = "-" + dataset)
      @if(!card.hasRuns())
        <div><dt><bdi>${table.measure(texts)}</bdi>, ${texts.get("overview.all-time")}</dt><dd>@template.figure(texts = texts, table = table, period = Optional.empty())</dd></div>
      @endif
    </dl>
    @if(!card.hasRuns() && table.totals().summed().lines().isEmpty())
      @for(var hint : table.totals().summed().hints())<p class="hint"><bdi>${texts.said(hint)}</bdi></p>@endfor
    @endif
  @endif
  @if(card.totals().isPresent())@template.dataset.lag(texts, card.totals().get())@endif
  @if(card.lastFile().isPresent())
    !{FileView file = card.lastFile().get();}
    <p class="${file.state().word()}"><small>${texts.get("home.last-file")}</small>
      <a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a> <span class="state">${file.label(texts)}</span>
      @if(file.counts() && file.runVerdict().isPresent())@template.campaign.verdict(texts = texts, verdict = file.runVerdict().get().verdict())@endif</p>
  @endif
  @if(card.lastReport().isPresent())
    !{var made = card.lastReport().get().made();}
    <p class="partly"><small>${texts.get("home.last-report")}</small>
      @template.reportDays(texts, made)
      @if(made.report().file().isPresent())(<bdi>${made.report().file().get().name()}</bdi>)@endif
      @for(var document : made.present())<a href="/reports/${made.report().reportId()}/${document.kind()}">${document.kind().toUpperCase()}</a> @endfor
      @if(card.lastReport().get().isOutdated())<a class="state" href="${card.lastReport().get().address()}">${texts.get("outdated.mark")}</a>@endif</p>
  @endif
  <p class="links">
    <a href="${home}/rows">${texts.get("home.tab.rows")}</a>
    <a href="${home}/files">${texts.get("home.files", card.files())}</a>
    <a href="${home}/reports">${texts.get("home.tab.reports")}</a>
    @if(!card.hasRuns())@template.dataset.closing(texts, card.needs())@endif
  </p>
</article>
