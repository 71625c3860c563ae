@import io.landfall.bot.text.Texts
@import io.landfall.bot.state.totals.KeptTotals
@param Texts texts
@param KeptTotals.Known known
@if(known.failure().isPresent())
  <p class="message totals-failed">${texts.get("overview.failed", known.failure().get())}</p>
@elseif(known.isBehind())
  <p class="hint totals-behind">${texts.get(known.totals().isEmpty() ? "overview.counting" : "overview.behind")}</p>
@endif
