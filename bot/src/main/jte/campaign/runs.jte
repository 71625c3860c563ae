@import io.landfall.bot.page.campaign.Extremes
@import io.landfall.bot.page.campaign.Published
@import io.landfall.bot.page.campaign.Readings
@import io.landfall.bot.page.campaign.Run
@import io.landfall.bot.page.campaign.RunChoice
@import io.landfall.bot.page.campaign.RunList
@import io.landfall.bot.state.totals.SeenFigures
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.page.picture.ChartOptions
@import io.landfall.bot.report.Reports
@import io.landfall.bot.text.Texts
@import io.landfall.totals.verdict.Verdict
@import io.landfall.contract.layout.FileRef
@import java.util.List
@import java.util.Map
@import java.util.Optional
@import java.util.Set
@param Texts texts
@param Person person
@param RunList list
@param SeenFigures figures
@param Published<Map<String, List<Extremes>>> extremes
@param Map<FileRef, Reports.Made> reports
@param Set<String> working
@template.layout(texts = texts, person = person, title = list.contract().title(), assets = List.of("picture.js", "picture.css", "campaign.js", "campaign.css"), content = @`
  !{String home = "/datasets/" + list.contract().dataset(); RunChoice choice = list.choice(); Readings readings = extremes.readings();}
  !{List<Run> shown = list.shown(); List<String> parameters = list.parameters();}
  <h2>${texts.get("campaign.runs")}</h2>
  @template.campaign.evaluation(texts, list, working)
  @if(list.contract().evaluation().limits().isEmpty())
    <p class="senders"><a href="${home}/formulas">${texts.get("campaign.set-limits")}</a></p>
  @endif
  @if(list.all().isEmpty())
    <p class="empty"><a href="/datasets/${list.contract().dataset()}/files">${texts.get("campaign.no-runs")}</a></p>
  @else
    <form id="run-choice" class="picture" method="get" action="${home}">
      <div class="filter">
        <nav class="groups" aria-label="${texts.get("campaign.verdict")}">
          <a href="${home}${choice.query(Optional.empty(), 0)}" aria-current="${choice.verdict().isEmpty() ? "page" : "false"}">${texts.get("campaign.all")} <b>${texts.number(list.all().size())}</b></a>
          @for(Verdict verdict : Verdict.values())
            <a href="${home}${choice.query(Optional.of(verdict), 0)}" aria-current="${choice.verdict().equals(Optional.of(verdict)) ? "page" : "false"}">${texts.said(verdict.inWords())}
              <b>${texts.number(list.count(run -> run.verdict().verdict() == verdict))}</b></a>
          @endfor
        </nav>
        <div><input type="text" name="find" value="${choice.words()}" placeholder="${texts.get("campaign.find")}" aria-label="${texts.get("campaign.find")}">
          <button>${texts.get("picture.find")}</button></div>
      </div>
      @if(choice.verdict().isPresent())<input type="hidden" name="verdict" value="${choice.verdict().get().word()}">@endif
      @if(extremes.value().isPresent())
        <div data-keep="${list.contract().sha256()}">
          @template.picture.picker(texts = texts, name = "channel", title = texts.get("campaign.extremes"), ticked = list.channels(),
              choices = list.offered().stream().map(name -> Map.entry(name, readings.title(name))).toList(),
              content = @`<p><button>${texts.get("show")}</button></p>`)
        </div>
      @else
        <p class="message" data-pending="${extremes.isAwaited() ? "true" : null}">${extremes.problem()}</p>
      @endif
    </form>
    @for(var problem : figures.problems())<p class="message"><bdi>${texts.said(problem)}</bdi></p>@endfor
    <form id="ticked" data-send="${home}/summary" data-then="/reports">
      <p class="actions">
        <button type="button" id="overlay" data-address="${home}/overlay" data-max="${ChartOptions.MAX_PICKED}" data-refusal="${texts.get("campaign.tick-some", ChartOptions.MAX_PICKED)}">${texts.get("campaign.overlay")}</button>
        <button id="summary">${texts.get("campaign.summary")}</button>
      </p>
      <div class="wide" tabindex="0" role="region" aria-label="${texts.get("campaign.runs")}">
        <table class="runs">
          <thead><tr>
            <th scope="col"><div><input type="checkbox" id="all-runs" aria-label="${texts.get("campaign.tick-all")}">${texts.get("campaign.run")}</div></th>
            <th scope="col">${texts.get("campaign.verdict")}</th>
            <th scope="col">${texts.get("report")}</th>
            @if(!parameters.isEmpty())<th scope="col">${texts.get("campaign.parameters")}</th>@endif
            @if(extremes.value().isPresent())
              @for(String title : figures.titles())<th scope="col" class="number"><bdi>${title}</bdi></th>@endfor
              @for(String channel : list.channels())<th scope="col" class="extremes"><bdi>${readings.title(channel)}</bdi><small>${texts.get("campaign.max-min")}</small></th>@endfor
            @endif
          </tr></thead>
          <tbody>
            @for(Run run : shown)
              @template.campaign.row(texts, run, parameters, extremes.value().map(found -> found.get(run.version().id())).orElse(List.of()), readings,
                  Optional.ofNullable(reports.get(run.file())), working.contains(run.version().path()))
            @endfor
          </tbody>
        </table>
      </div>
    </form>
    @if(shown.isEmpty())<p class="empty">${texts.get("none-here")}</p>@endif
    <p class="pages">
      @if(choice.from() > 0)<a href="${home}${choice.query(choice.verdict(), 0)}">${texts.get("newest")}</a>@endif
      @if(list.hasMore())<a href="${home}${choice.query(choice.verdict(), choice.from() + RunList.PAGE)}">${texts.get("older")}</a>@endif
    </p>
  @endif
`)
