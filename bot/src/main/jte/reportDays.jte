@import io.landfall.bot.report.Reports
@import io.landfall.bot.text.Texts
@param Texts texts
@param Reports.Made made
${made.report().undated() ? texts.get("report.undated") : texts.days(made.days())}