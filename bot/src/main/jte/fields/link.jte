@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.event.EventData.ReportReady
@import io.landfall.contract.event.ReportField
@import java.util.List
@import java.util.Optional
@import io.landfall.contract.command.Verb
@param Texts texts
@param Person person
@param ReportReady report
!{List<String> missing = report.fields().stream().filter(field -> field.value().isEmpty()).map(field -> field.title(texts.language())).toList();}
@if(!report.fields().stream().allMatch(ReportField::fromFile) && person.may(Verb.ANNOTATE.role(), Optional.of(report.dataset())))
  <a class="button" href="/reports/${report.reportId()}/fields">${missing.isEmpty() ? texts.get("fields.edit") : texts.get("fields.fill", String.join(", ", missing))}</a>
@endif
