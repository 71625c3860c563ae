@import io.landfall.bot.page.campaign.Published
@import io.landfall.bot.page.campaign.Readings
@import io.landfall.bot.page.campaign.Run
@import io.landfall.bot.page.campaign.RunPages
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.page.picture.RunLimits
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param Run run
@param Published<RunPages.Findings> findings
@param Readings names
@template.layout(texts = texts, person = person, title = run.name(), assets = List.of("campaign.css"), content = @`
  !{String home = "/datasets/" + run.file().dataset(); Readings readings = findings.readings();}
  @template.campaign.headline(texts, run.verdict().labelled(names.contract(), texts.language()))
  @if(run.shortness().isPresent())<p class="message warning">${texts.said(run.shortness().get())}</p>@endif
  @if(run.isOutdated())
    <p class="message warning"><a href="${home}">${texts.get("campaign.outdated-run")}</a></p>
  @elseif(run.hasMoved())
    <p>${texts.get("campaign.before")} @template.campaign.verdict(texts, run.before().orElseThrow().verdict())</p>
  @endif
  @if(findings.value().isPresent())
    !{RunPages.Findings found = findings.value().get();}
    <h2>${texts.get("campaign.limits")}</h2>
    <div class="wide" tabindex="0" role="region" aria-label="${texts.get("campaign.limits")}"><table id="limits">
      <thead><tr>@for(String title : List.of("channel", "limit", "verdict"))<th scope="col">${texts.get("campaign." + title)}</th>@endfor
        @for(String title : List.of("exceedances", "worst", "worst-time", "measured", "longest-gap"))<th scope="col" class="number">${texts.get("campaign." + title)}</th>@endfor</tr></thead>
      <tbody>
        @for(RunLimits.Judged limit : found.limits())
          <tr><td>${limit.number()}. <bdi>${names.title(limit.column())}</bdi></td><td><bdi>${readings.demand(limit)}</bdi></td>
            <td>@template.campaign.verdict(texts, limit.verdict())</td><td class="number">${texts.number(limit.exceedances())}</td>
            <td class="number"><b>${limit.measured().worst().map(readings::value).orElse("–")}</b></td>
            <td class="number">${limit.measured().at().map(readings::time).orElse("–")}</td>
            <td class="number">${limit.measured().share().map(readings::percent).orElse("–")}</td>
            <td class="number">${limit.measured().longestGap().map(readings::seconds).orElse("–")}</td></tr>
        @endfor
      </tbody>
    </table></div>
    @if(!found.exceedances().isEmpty())
      <h2>${texts.get("campaign.exceedances")}</h2>
      <div class="wide" tabindex="0" role="region" aria-label="${texts.get("campaign.exceedances")}"><table id="exceedances">
        <thead><tr><th scope="col">${texts.get("campaign.limit")}</th>
          @for(String title : List.of("start", "end", "peak", "peak-time"))<th scope="col" class="number">${texts.get("campaign." + title)}</th>@endfor</tr></thead>
        <tbody>
          @for(RunLimits.Exceedance each : found.exceedances())
            <tr><td>${each.number()}. <bdi>${names.title(each.column())}</bdi></td>
              <td class="number">${readings.time(each.from())}</td><td class="number">${readings.time(each.to())}</td>
              <td class="number"><b>${readings.value(each.peak())}</b></td><td class="number">${readings.time(each.at())}</td></tr>
          @endfor
        </tbody>
      </table></div>
    @endif
    @if(found.exceedances().size() < run.verdict().exceedances())
      <p class="hint">${texts.get("campaign.first-exceedances", found.exceedances().size(), run.verdict().exceedances())}</p>
    @endif
  @elseif(!findings.problem().isEmpty())
    <p class="hint" data-pending="${findings.isAwaited() ? "true" : null}">${findings.problem()}</p>
  @endif
  <p class="names parameters">
    @for(var parameter : run.parameters().entrySet())<span>@template.campaign.parameter(parameter.getKey(), parameter.getValue())</span> @endfor
    <a href="${home}">${texts.get("campaign.all-runs")}</a>
  </p>
`)
