@import io.landfall.bot.text.Texts
@import io.landfall.bot.state.totals.Summed
@import io.landfall.contract.total.UnitTotals
@param Texts texts
@param UnitTotals units
@param String chosen
@for(UnitTotals.Part part : units.parts())
  <option value="${Summed.CHOICE + part.spellings().get(0)}" selected="${part.spellings().contains(chosen)}">${texts.said(part.unit())}</option>
@endfor
