@import io.landfall.bot.text.Texts
@import io.landfall.totals.verdict.RunVerdict
@param Texts texts
@param RunVerdict verdict
<div class="message verdict-line" data-verdict="${verdict.verdict().word()}">
  <b>${texts.said(verdict.title())}@if(verdict.exceedances() > 0), ${texts.get("campaign.exceeded", verdict.exceedances())}@endif</b>
  @if(!verdict.reasons().isEmpty())<ul>@for(var reason : verdict.eachReason())<li><bdi>${texts.said(reason)}</bdi></li>@endfor</ul>@endif
</div>
