@import io.landfall.bot.page.form.ScheduleFields
@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.form.saved.FormArchive
@import io.landfall.contract.form.saved.FormVersion
@import io.landfall.totals.figure.FormColumns
@import java.util.List
@import java.util.Map
@param Texts texts
@param Person person
@param DatasetContract contract
@param List<List<FormVersion>> forms
@param List<String> installed
@param Map<FormVersion, String> foreign
@param List<FormVersion> replacing
@param String unused
!{String home = "/datasets/" + contract.dataset();}
@template.layout(texts = texts, person = person, title = texts.get("forms.page"), assets = List.of("forms.js", "editor.css", "forms.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "reports", isBelow = true)
  <h1>${texts.get("forms.page")}</h1>
  <p class="actions senders">
    <a class="button main" href="${home}/builder">${texts.get("forms.build")}</a>
    @template.forms.upload(texts = texts, dataset = contract.dataset(), hasRuns = Datasets.hasRuns(contract))
    <a class="button" href="${home}/marks">${texts.get("forms.marks")}</a>
    <label class="button admins">${texts.get("forms.upload-new")}<input type="file" accept=".zip" data-form="${home}/forms/${unused}" data-wait="${texts.get("forms.checking")}"></label>
  </p>
  <p class="hint senders">${texts.get("forms.intro")}</p>
  @if(!foreign.isEmpty())
    <form id="take" class="fields decide senders" data-send="${home}/marks/take" data-wait="${texts.get("forms.checking")}">
      <label>${texts.get("forms.foreign")}<select name="source">
        @for(var other : foreign.entrySet())<option value="${other.getKey().dataset()}/${other.getKey().form()}">${other.getValue()}</option>@endfor
      </select></label>
      <button>${texts.get("forms.take")}</button>
    </form>
  @endif
  <div data-load="${home}/marks/mistakes"></div>
  @for(List<FormVersion> versions : forms)
    !{FormVersion form = versions.get(0); String address = home + "/forms/" + form.form();}
    <section class="panel saved" data-key="${form.form()}">
      <h2><bdi>${form.title()}</bdi> <small>${form.form()}</small></h2>
      @if(form.exists())
        !{boolean isReport = replacing.contains(form);}
        @if(isReport)<p>${ScheduleFields.describePlace(form.schedule(), Datasets.hasRuns(contract), texts)}</p>@endif
        @if(!isReport || !form.schedule().cron().isEmpty())<p>${ScheduleFields.describe(form.schedule(), texts)}</p>@endif
        <div class="actions">
          <form data-send="${address}/make" data-then="/reports"><button class="main">${texts.get("forms.make")}</button></form>
          <a class="button" href="${address}/pages">${texts.get("forms.pages")}</a>
          <a class="button senders" href="${address}">${texts.get("forms.change")}</a>
          @if(form.files().contains(FormColumns.FILE))<a class="button senders" href="${address}/columns">${texts.get("forms.columns")}</a>@endif
          @for(String file : form.files().stream().filter(FormArchive::isTemplate).toList())
            <a class="button" href="${address}/${form.number()}/${file}">${texts.get("forms.download", file)}</a>
          @endfor
          <label class="button senders">${texts.get("forms.upload")}<input type="file" accept=".docx,.xlsx${form.hasOnlyMarks() ? "" : ",.zip"}" data-form="${address}" data-wait="${texts.get("forms.checking")}"></label>
          <button class="danger" data-post="${address}/remove" data-confirm="${texts.get("forms.sure")}">${texts.get("forms.remove")}</button>
        </div>
      @else
        <p class="hint">${texts.get("forms.step.REMOVED")}</p>
      @endif
      <details>
        <summary>${texts.get("forms.versions", versions.size())}</summary>
        <ul class="history">
          @for(FormVersion version : versions)
            <li data-key="${version.number()}">
              <span>${version.number()} · <time datetime="${texts.iso(version.at())}">${texts.iso(version.at())}</time> · ${texts.get("forms.step." + version.step())}</span>
              <span class="remedies">
                @if(version.exists() && version.number() < form.number())<button data-post="${address}/${version.number()}/restore">${texts.get("forms.restore")}</button>@endif
                <a class="button" href="${address}/${version.number()}/form.zip">${texts.get("forms.download", "ZIP")}</a>
              </span>
            </li>
          @endfor
        </ul>
      </details>
    </section>
  @endfor
  @for(String name : installed)
    <section class="panel saved">
      <h2>${texts.get("forms.default")} <small>${texts.name("forms.supplied", name)}</small></h2>
      <button data-post="${home}/forms/${name}/copy">${texts.get("forms.copy")}</button>
    </section>
  @endfor
`)
