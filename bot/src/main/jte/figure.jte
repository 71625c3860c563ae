@import io.landfall.bot.overview.OverviewTable
@import io.landfall.bot.text.Texts
@import io.landfall.bot.totals.SenderTotals.Sum
@import java.util.function.Function
@param Texts texts
@param OverviewTable table
@param Function<Sum, String> figures
@param Sum sum
${figures.apply(sum)}@if(table.totals().hasSums())<small>${texts.get("overview.rows", sum.rows())}</small>@endif
