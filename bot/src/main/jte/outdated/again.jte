@import io.landfall.bot.report.Standing
@import io.landfall.bot.text.Texts
@param Texts texts
@param Standing standing
<form data-send="/reports/${standing.made().report().reportId()}/again" data-then="${standing.address()}"><button class="main">${texts.get("outdated.again")}</button></form>
