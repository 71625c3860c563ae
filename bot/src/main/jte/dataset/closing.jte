@import io.landfall.bot.page.overview.Needs
@import io.landfall.bot.text.Texts
@param Texts texts
@param Needs needs
<span><a href="/datasets/${needs.dataset()}/periods">${texts.get("home.periods")}</a>
  @if(needs.lastClosed().isPresent())<small>${texts.get("home.closed", texts.said(needs.lastClosed().get().inWords()))}</small>@endif</span>
