@import io.landfall.bot.text.Texts
@import io.landfall.totals.verdict.Verdict
@param Texts texts
@param Verdict verdict
<span class="verdict" data-verdict="${verdict.word()}">${texts.said(verdict.inWords())}</span>
