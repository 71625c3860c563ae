@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.sheet.SheetView
@import java.math.BigDecimal
@import java.util.List
@param Texts texts
@param List<SheetView.ResultColumn> columns
@for(var column : columns)
  <div><dt>${texts.get("sheet.sum", column.header())}</dt><dd>${texts.number(new BigDecimal(column.sum()))}</dd></div>
@endfor
