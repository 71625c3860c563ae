@import io.landfall.bot.state.person.Person
@import io.landfall.bot.report.ReportRequests
@import io.landfall.bot.report.Reports
@import io.landfall.bot.report.Standing
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Argument
@import io.landfall.contract.event.EventData.Dataset
@import io.landfall.contract.event.EventData.Document
@import io.landfall.contract.form.saved.FormVersion
@import io.landfall.totals.report.PeriodCommands
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param List<Standing> reports
@param List<ReportRequests.Waiting> waiting
@param int next
@param Optional<Dataset> only
@param boolean hasContract
@param boolean hasRuns
@param List<FormVersion> forms
@param List<Dataset> datasets
@template.layout(texts = texts, person = person, title = texts.get("reports"), assets = List.of("forms.js", "forms.css"), content = @`
  !{String name = only.map(Dataset::dataset).orElse("");}
  @if(only.isPresent())
    @template.dataset.tabs(texts = texts, dataset = name, title = only.get().title().isEmpty() ? name : only.get().title(), current = "reports")
  @else
    <h1>${texts.get("reports")}</h1>
  @endif
  @if(only.isPresent() || !datasets.isEmpty())
    <form class="drop" data-send="/reports">
      @if(only.isPresent())
        <input type="hidden" name="dataset" value="${name}">
        @if(!forms.isEmpty())
          <label>${texts.get("report")}
            <select name="form">
              <option value="">${texts.get("forms.default")}</option>
              @for(FormVersion form : forms)<option value="${form.form()}">${form.title()}</option>@endfor
            </select></label>
        @endif
      @else
        <label>${texts.get("upload.dataset")}
          <select name="dataset">
            @for(Dataset dataset : datasets)
              <option value="${dataset.dataset()}">${dataset.title().isEmpty() ? dataset.dataset() : dataset.title()}</option>
            @endfor
          </select></label>
      @endif
      <label>${texts.get("from")} <input type="date" name="from"></label>
      <label>${texts.get("to")} <input type="date" name="to"></label>
      <label>${texts.get("report.files")} <input type="text" name="files" maxlength="200"></label>
      <button class="main">${texts.get("report.make")}</button>
      <span class="hint">${texts.get("report.days")}</span>
    </form>
  @endif
  @if(hasContract)
    <div data-load="/datasets/${name}/reports/periods"></div>
    <p class="actions">
      <a class="button senders" href="/datasets/${name}/builder">${texts.get("forms.build")}</a>
      @template.forms.upload(texts = texts, dataset = name, hasRuns = hasRuns)
      <a class="button" href="/datasets/${name}/marks">${texts.get("forms.marks")}</a>
      <a class="button" href="/datasets/${name}/forms">${texts.get("forms.page")}</a>
    </p>
    <div data-load="/datasets/${name}/marks/mistakes"></div>
  @endif
  @if(reports.isEmpty() && waiting.isEmpty())
    <p class="empty">${texts.get("no-reports")}</p>
  @else
    <table class="files">
      <thead><tr><th scope="col">${texts.get("report")}</th><th scope="col">${texts.get("days")}</th><th scope="col">${texts.get("documents")}</th><th scope="col">${texts.get("time")}</th></tr></thead>
      <tbody>
        @for(ReportRequests.Waiting asked : waiting)
          !{String its = asked.get(Argument.DATASET); String days = asked.day(Argument.FROM).map(texts::day).orElse("") + " … " + asked.day(Argument.TO).map(texts::day).orElse("");}
          <tr class="working">
            <td><bdi>${datasets.stream().filter(known -> known.dataset().equals(its) && !known.title().isEmpty()).map(Dataset::title).findFirst().orElse(its)}</bdi>@if(!asked.get(Argument.FILES).isEmpty())<small>${texts.get("report.some")}</small>@endif</td>
            <td>${days.equals(" … ") ? texts.get("report.all") : days}</td>
            <td><span class="state">${texts.get("report.waiting")}</span></td>
            <td><time datetime="${texts.iso(asked.since())}">${texts.iso(asked.since())}</time></td>
          </tr>
        @endfor
        @for(Standing standing : reports)
        !{Reports.Made made = standing.made();}
          <tr data-key="${made.report().reportId()}">
            <td><bdi>${made.report().title()}</bdi>@if(made.report().revision() > 1 && !PeriodCommands.isDraft(made.report().commandId()))<small>${texts.get("report.revision", made.report().revision())}</small>@endif@if(made.report().file().isPresent())<small><a href="/files/${made.report().file().get().key()}"><bdi>${made.report().file().get().name()}</bdi></a></small>@endif
              @template.outdated.mark(texts = texts, standing = standing)</td>
            <td>@template.reportDays(texts, made)</td>
            <td class="documents">
              @if(made.present().isEmpty())<span class="hint">${texts.get("gone.documents")}</span>@endif
              @for(Document document : made.present())
                <a class="button" href="/reports/${made.report().reportId()}/${document.kind()}">${document.kind().toUpperCase()}</a>
              @endfor
            </td>
            <td><time datetime="${texts.iso(made.at())}">${texts.iso(made.at())}</time></td>
          </tr>
        @endfor
      </tbody>
    </table>
    @if(next > 0)<p class="pages"><a href="${only.isPresent() ? "/datasets/" + name : ""}/reports?from=${next}">${texts.get("outdated.older")}</a></p>@endif
  @endif
`)
