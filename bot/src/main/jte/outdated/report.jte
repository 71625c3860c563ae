@import io.landfall.bot.report.Reports
@import io.landfall.bot.text.Texts
@import io.landfall.contract.event.EventData.Document
@import io.landfall.totals.report.PeriodCommands
@param Texts texts
@param Reports.Made made
<p class="hint">@template.reportDays(texts, made) · ${PeriodCommands.isDraft(made.report().commandId()) ? texts.get("outdated.draft") : texts.get("outdated.revision", made.report().revision())} · <time datetime="${texts.iso(made.at())}">${texts.iso(made.at())}</time></p>
<p class="actions">
  @if(made.present().isEmpty())<span class="hint">${texts.get("gone.documents")}</span>@endif
  @for(Document document : made.present())
    <a class="button" href="/reports/${made.report().reportId()}/${document.kind()}">${document.kind().toUpperCase()}</a>
  @endfor
</p>
