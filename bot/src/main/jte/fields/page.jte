@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.event.EventData.ReportReady
@import io.landfall.contract.event.ReportField
@import java.util.List
@param Texts texts
@param Person person
@param ReportReady report
!{String file = "/files/" + report.file().orElseThrow().key();}
@template.layout(texts = texts, person = person, title = report.title(), assets = List.of("fields.css"), content = @`
  <p class="back"><a href="${file}"><bdi>${report.file().orElseThrow().name()}</bdi></a></p>
  <h1><bdi>${report.title()}</bdi></h1>
  <form class="report-fields" data-send="/reports/${report.reportId()}/fields" data-then="${file}">
    @for(ReportField field : report.fields())
      @if(field.fromFile())
        <p><span><strong>${field.title(texts.language())}</strong> <span class="hint">${texts.get("fields.from-file")}</span></span>
          <bdi>${field.value()}</bdi></p>
      @else
        <label><strong>${field.title(texts.language())}</strong>
          <textarea name="field.${field.name()}" rows="3" maxlength="${ReportField.MAX_LENGTH}">${field.value()}</textarea></label>
      @endif
    @endfor
    <div class="actions"><button class="main">${texts.get("fields.save", report.revision() + 1)}</button>
      <span class="hint">${texts.get("fields.hint")}</span></div>
  </form>
`)
