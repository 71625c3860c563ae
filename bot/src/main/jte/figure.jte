@import io.landfall.bot.overview.OverviewTable
@import io.landfall.bot.overview.PeriodGap
@import io.landfall.bot.text.Texts
@import java.time.LocalDate
@import java.util.Optional
@param Texts texts
@param OverviewTable table
@param Optional<String> sender = Optional.empty()
@param Optional<LocalDate> period = Optional.empty()
!{var total = table.totals().total(table.unit(), sender, period); var summed = table.totals().summed(); var remarks = table.remarks(sender, period);}
@template.grid.total(figure = summed.figure(total).map(texts::number).orElse("–"), rows = table.rows(table.unit(), sender, period))@if(summed.hasSums())<small>${texts.get("overview.rows", total.rows())}</small>@endif
@if(sender.isEmpty() && period.isPresent())
  @for(var gap : PeriodGap.of(table, period.get()))<small><bdi>${texts.said(gap)}</bdi></small> @endfor
@endif
@template.remarks(texts, remarks)
