@import io.landfall.bot.page.form.BuilderView
@import io.landfall.bot.page.form.ScheduleFields
@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.form.saved.FormSchedule
@import io.landfall.contract.form.saved.FormVersion
@import io.landfall.contract.form.saved.ReportPeriod
@import io.landfall.contract.form.saved.ReportPlan
@import java.time.LocalDate
@import java.util.List
@param Texts texts
@param Person person
@param BuilderView view
@param boolean hasNewSettings
@param boolean isReport
!{String home = "/datasets/" + view.contract().dataset(); String title = view.saved().map(FormVersion::title).orElse(texts.get("forms.build"));}
!{FormSchedule schedule = view.schedule(); ScheduleFields times = ScheduleFields.of(schedule);}
@template.layout(texts = texts, person = person, title = title, assets = List.of("builder.js", "editor.css", "formulas.css", "forms.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = view.contract().dataset(), title = view.contract().title(), current = "reports", isBelow = true)
  <h1><bdi>${title}</bdi></h1>
  @if(hasNewSettings)@template.dataset.saved(texts = texts, dataset = view.contract().dataset(), then = "?resume", later = "?resume")@endif
  <div class="builder" data-keep>
    <form id="builder" autocomplete="off" data-send="${home}/forms/${view.form()}" data-then="${home}/forms" data-wait="${texts.get("forms.checking")}">
      <h2>${texts.get("forms.what")}</h2>
      @if(view.plan().isPresent() && view.saved().filter(FormVersion::hasOwnTemplate).isPresent())
        <p class="message">${texts.get("forms.own-template")}</p>
      @endif
      <div class="fields panel" id="plan" data-vocabulary="${view.vocabulary()}" data-suggestions="${texts.get("formulas.suggestions")}">
        <label class="whole">${texts.get("forms.period")}<select name="period">@template.editor.options(view.choices("period", List.of(ReportPeriod.Kind.values())), schedule.period().kind().name())</select></label>
        <label data-if="period=DAYS">${texts.get("forms.from")}<input type="date" name="from" value="${schedule.period().from().map(LocalDate::toString).orElse("")}"></label>
        <label data-if="period=DAYS">${texts.get("forms.to")}<input type="date" name="to" value="${schedule.period().to().map(LocalDate::toString).orElse("")}"></label>
        @if(view.plan().isPresent())
          <label>${texts.get("forms.group")}<select name="group">@template.editor.options(view.groups(0), view.group(0))</select></label>
          <label>${texts.get("forms.then")}<select name="group">@template.editor.options(view.groups(1), view.group(1))</select></label>
          @if(ReportPlan.timeOf(view.contract()).isPresent())
            <label class="whole">${texts.get("forms.layout")}<select name="layout">@template.editor.options(view.choices("layout", List.of("down", "across")), view.plan().get().across().isPresent() ? "across" : "down")</select></label>
          @endif
          <label class="whole">${texts.get("forms.filter")}<select name="filter">@template.editor.options(view.filters(), view.filter().column())</select></label>
          <label class="whole" data-if="filter=.">${texts.get("forms.test")}<select name="test">@template.editor.options(view.choices("test", List.of("is", "not")), view.filter().excludes() ? "not" : "is")</select></label>
          @for(int i = 0; i < ReportPlan.Filter.MAX_VALUES; i++)
            <label class="whole" data-if="filter=.">${texts.get("forms.value")} ${i + 1}<input type="text" name="value" list="filter-values" maxlength="${ReportPlan.Filter.MAX_LENGTH}" value="${view.filter().values().stream().skip(i).findFirst().orElse("")}"></label>
          @endfor
          @for(int i = 0; i < ReportPlan.MAX_FIGURES; i++)
            <label class="whole">${texts.get("forms.figure")} ${i + 1}<select name="figure">@template.editor.options(view.figures(i), view.figure(i))</select></label>
            !{var typed = view.typed(i).orElse(new ReportPlan.Formula("", ""));}
            <div class="whole typed">
              <div class="formula"><label>${texts.get("formulas.field.formula")}<textarea name="formula" rows="1" maxlength="2000" spellcheck="false" placeholder="${texts.get("formulas.example.figure")}">${typed.text()}</textarea></label></div>
              <label>${texts.get("forms.heading")}<input type="text" name="heading" maxlength="150" value="${typed.title()}"></label>
            </div>
          @endfor
          <a class="whole" id="add-column" href="${home}/formulas?report=${view.saved().map(FormVersion::form).orElse("")}">${texts.get("forms.add-column")}</a>
          !{var sorting = view.plan().get().sorting().orElse(new ReportPlan.Sorting(-1, false, false));}
          <label class="whole">${texts.get("forms.sort")}<select name="sort">
            <option value="">${texts.get("forms.sort.usual")}</option>
            @for(int i = 0; i < ReportPlan.MAX_FIGURES; i++)<option value="${i + 1}" selected="${i == sorting.figure()}">${texts.get("forms.sort.by", i + 1)}</option>@endfor
          </select></label>
          <label data-if="sort=.">${texts.get("forms.order")}<select name="order">@template.editor.options(view.choices("order", List.of("falling", "rising")), sorting.ascending() ? "rising" : "falling")</select></label>
          <p class="switches" data-if="sort=."><label><input type="checkbox" name="rank" checked="${sorting.ranks()}">${texts.get("forms.rank")}</label></p>
          <label>${texts.get("forms.chart")}<select name="chart">@template.editor.options(view.choices("chart", List.of(ReportPlan.Chart.values())), view.plan().get().chart().name())</select></label>
          <label>${texts.get("forms.language")}<select name="language">@template.editor.options(view.choices("language", Texts.LANGUAGES), view.plan().get().language())</select></label>
          <label class="whole">${texts.get("forms.title")}<input type="text" name="title" maxlength="150" value="${view.plan().get().title()}"></label>
        @endif
      </div>
      <h2>${texts.get("forms.when")}</h2>
      <div class="panel">
        <div class="fields">
          <label class="whole">${texts.get("forms.every")}<select name="every">@template.editor.options(view.choices("every", ScheduleFields.EVERY), times.every())</select></label>
          @if(view.saved().filter(FormVersion::hasOnlyMarks).isPresent())
            !{List<String> places = Datasets.hasRuns(view.contract()) ? List.of(ScheduleFields.ADDED, ScheduleFields.STANDARD, ScheduleFields.SUMMARY) : List.of(ScheduleFields.ADDED, ScheduleFields.STANDARD);}
            <label class="whole" data-if="every=^(?!change|closing)">${texts.get("forms.place")}<select name="place">@template.editor.options(view.choices("place", places), isReport ? ScheduleFields.placeOf(schedule) : ScheduleFields.ADDED)</select></label>
          @endif
          <p class="whole hint" data-if="every=change|closing">${texts.get("forms.occasion.hint")}</p>
          <label data-if="every=month|quarter|year">${texts.get("forms.day")}<select name="day">@for(int day = 1; day <= 28; day++)<option selected="${day == times.day()}">${day}</option>@endfor</select></label>
          <label data-if="every=week">${texts.get("forms.weekday")}<select name="weekday">@for(int day = 1; day <= 7; day++)<option value="${day}" selected="${day == times.weekday()}">${ScheduleFields.nameOf(day, texts)}</option>@endfor</select></label>
          <label data-if="every=day|week|month|quarter|year">${texts.get("forms.time")}<input type="time" name="time" value="${times.time().toString()}"></label>
          <label data-if="every=day|week|month|quarter|year">${texts.get("forms.zone")}<select name="zone">@if(!schedule.cron().isEmpty())<option>${schedule.zone().getId()}</option>@endif</select></label>
          <label class="whole" data-if="every=^(?!never)">${texts.get("forms.addresses")}<input type="text" inputmode="email" name="addresses" value="${String.join(", ", schedule.recipients().addresses())}">
            @if(!view.hasMail())${texts.get("forms.no-mail")}@endif</label>
        </div>
        <p class="switches" role="group" aria-label="${texts.get("forms.people")}" data-if="every=^(?!never)">
          <label><input type="checkbox" name="subscribers" checked="${schedule.recipients().subscribers()}">${texts.get("forms.subscribers")}</label>
          @for(Person other : view.people())
            <label><input type="checkbox" name="people" value="${other.id()}" checked="${schedule.recipients().people().contains(other.id())}"><bdi>${other.name().isEmpty() ? texts.get("forms.admin", Long.toString(other.id())) : other.name()}</bdi></label>
          @endfor
        </p>
      </div>
      <p class="actions"><button class="main">${texts.get("forms.save")}</button><a class="button" href="${home}/forms">${texts.get("editor.cancel")}</a></p>
    </form>
    @if(view.plan().isPresent())
      <section>
        <h2>${texts.get("forms.preview")}</h2>
        <div id="sheet" class="panel" data-address="${home}/builder/preview"></div>
      </section>
    @endif
  </div>
`)
