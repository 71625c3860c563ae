@import io.landfall.bot.page.overview.OverviewTable
@import io.landfall.bot.text.Texts
@import java.time.LocalDate
@import java.util.Optional
@param Texts texts
@param OverviewTable table
@param Optional<String> sender = Optional.empty()
@param Optional<LocalDate> period = Optional.empty()
@param boolean isInCell = false
!{var figure = table.figure(sender, period);}
@template.grid.total(figure = figure.map(texts::number).orElse("–"), rows = table.rows(table.unit(), sender, period))
@if(!isInCell && table.totals().summed().hasSums())<small>${texts.get("overview.rows", table.totals().total(table.unit(), sender, period).rows())}</small>@endif
@template.remarks(texts, table.remarks(sender, period), isInCell)
