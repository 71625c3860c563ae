@import io.landfall.bot.text.Texts
@import io.landfall.contract.event.EventData.ReportReady
@param Texts texts
@param ReportReady report
${report.undated() ? texts.get("report.undated") : texts.day(report.from()) + " … " + texts.day(report.to())}