@import io.landfall.bot.page.form.ScheduleFields
@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.report.ReportRequests
@import io.landfall.bot.report.Reports
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.event.EventData.Document
@import io.landfall.contract.form.saved.FormVersion
@import io.landfall.totals.figure.FormColumns
@import io.landfall.totals.mark.FormExample
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param DatasetContract contract
@param FormVersion form
@param boolean isReport
@param FormExample example
@param Optional<Reports.Made> newest
!{String home = "/datasets/" + contract.dataset();}
@template.layout(texts = texts, person = person, title = form.title(), assets = List.of("forms.js", "editor.css", "forms.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "reports", isBelow = true)
  <h1><bdi>${form.title()}</bdi></h1>
  <p id="checked" class="message" role="status" data-keep hidden></p>
  <p id="occasion">${isReport ? ScheduleFields.describePlace(form.schedule(), Datasets.hasRuns(contract), texts) : texts.get("forms.is-added", ScheduleFields.describe(form.schedule(), texts))}
    <a class="senders" href="${home}/forms/${form.form()}">${texts.get("forms.when")}</a></p>
  <p class="actions">
    <label class="button senders">${texts.get("forms.upload")}<input type="file" accept=".docx,.xlsx" data-form="${home}/forms/${form.form()}" data-wait="${texts.get("forms.checking")}"></label>
    @if(form.files().contains(FormColumns.FILE))
      <a class="button senders" href="${home}/forms/${form.form()}/columns">${texts.get("forms.columns")}</a>
    @else
      <a class="button" href="${home}/marks">${texts.get("forms.marks")}</a>
    @endif
    <a class="button" href="${home}/forms">${texts.get("forms.page")}</a>
  </p>
  <div data-load="${home}/marks/mistakes"></div>
  <form id="fill" class="drop" data-send="/reports" data-keep data-wait="${texts.get("forms.filling")}">
    <input type="hidden" name="dataset" value="${contract.dataset()}">
    <input type="hidden" name="form" value="${form.form()}">
    @if(example.run().isPresent())
      <input type="hidden" name="files" value="${ReportRequests.pattern(example.run().get().name())}">
      <input type="hidden" name="versions" value="${example.run().get().id()}">
      <bdi>${example.run().get().name()}</bdi>
    @else
      <label>${texts.get("from")} <input type="date" name="from" value="${example.period().map(days -> days.first().toString()).orElse("")}"></label>
      <label>${texts.get("to")} <input type="date" name="to" value="${example.period().map(days -> days.last().toString()).orElse("")}"></label>
    @endif
    <button class="main">${texts.get("report.make")}</button>
  </form>
  <div data-load="${home}/reports/periods?form=${form.form()}"></div>
  @if(newest.isPresent())
    !{Reports.Made made = newest.get(); String address = "/reports/" + made.report().reportId();}
    <section id="filled" data-key="${made.report().reportId()}">
      <h2><bdi>${made.report().title()}</bdi></h2>
      <p class="actions">
        @for(Document document : made.present())<a class="button" href="${address}/${document.kind()}">${document.kind().toUpperCase()}</a>@endfor
      </p>
      @if(made.present().stream().anyMatch(document -> document.kind().equals("pdf")))
        <iframe src="${address}/pdf#navpanes=0&amp;view=FitH" title="${made.report().title()}"></iframe>
      @endif
    </section>
  @endif
`)
