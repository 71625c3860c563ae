@import io.landfall.bot.page.overview.OverviewTable
@import io.landfall.bot.text.Texts
@import io.landfall.bot.state.totals.SenderTotals
@import java.net.URLEncoder
@import java.nio.charset.StandardCharsets
@param Texts texts
@param OverviewTable table
<%-- Of the period in the headline, or of all time if the rows have no dates. --%>
!{var period = table.grid().lastDelivered().filter(day -> table.totals().byDates() && !day.equals(SenderTotals.UNDATED));}
!{String days = period.map(day -> "from=" + day + "&to=" + table.grid().rules().on(day).to() + "&").orElse("");}
!{String query = days + "total=" + URLEncoder.encode(table.column().orElse(""), StandardCharsets.UTF_8);}
<section id="statement">
  <h2>${texts.get("statement.of-period", period.map(day -> table.title(day, texts)).orElse(texts.get("overview.all-time")))}</h2>
  <div data-load="/datasets/${table.contract().dataset()}/statement?${query}"></div>
</section>
