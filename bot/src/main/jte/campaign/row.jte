@import io.landfall.bot.page.campaign.Extremes
@import io.landfall.bot.page.campaign.Readings
@import io.landfall.bot.page.campaign.Run
@import io.landfall.bot.report.Reports
@import io.landfall.bot.text.Texts
@import io.landfall.totals.verdict.RunVerdict
@import io.landfall.contract.text.UntrustedText
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Run run
@param List<String> parameters
@param List<Extremes> extremes
@param Readings readings
@param Optional<Reports.Made> report
@param boolean isWorking
<tr data-key="${run.version().id()}">
  <th scope="row"><div><input type="checkbox" name="run" value="${run.version().id()}" aria-label="${run.name()}"><a href="${run.address()}"><bdi>${run.name()}</bdi></a></div></th>
  <td class="judged">@template.campaign.verdict(texts, run.verdict().verdict())
    @for(var reason : run.verdict().labelled(readings.contract(), texts.language()).eachReason())<small><bdi>${texts.said(reason)}</bdi></small> @endfor
    @for(var problem : run.parameterProblems())<small class="older"><bdi>${texts.said(problem)}</bdi></small> @endfor
    @if(run.shortness().isPresent())<small class="older">${texts.said(run.shortness().get())}</small>@endif
    @if(run.isOutdated())<small class="older">${texts.get(isWorking ? "campaign.working" : "campaign.outdated")}</small>@endif
    @if(run.isStuck() && !isWorking)<small><a href="${run.newestAddress()}">${texts.get("campaign.stuck")}</a></small>@endif
    @if(run.verdict().equals(RunVerdict.NO_LIMITS) && run.version().stored().rejected() > 0)
      <small class="older">${texts.get("picture.rejected")} ${texts.number(run.version().stored().rejected())}</small>
    @endif
  </td>
  <td class="made">
    @for(var document : report.map(Reports.Made::present).orElse(List.of()))
      <a href="/reports/${report.get().report().reportId()}/${document.kind()}">${document.kind().toUpperCase()}</a>
    @else
      <small>${texts.get(report.isPresent() ? "gone.documents" : "campaign.no-report")}</small>
    @endfor
  </td>
  @if(!parameters.isEmpty())
    <td class="given">
      @for(String name : parameters)
        @if(run.parameters().containsKey(name))<div>@template.campaign.parameter(name, UntrustedText.line(run.parameters().get(name), 60))</div>@endif
      @endfor
    </td>
  @endif
  @for(Extremes each : extremes)
    @if(each instanceof Extremes.Found found)
      <td class="extremes">
        <div>${readings.value(found.max())} <small>${readings.time(found.maxAt())}</small></div>
        <div>${readings.value(found.min())} <small>${readings.time(found.minAt())}</small></div>
      </td>
    @elseif(each instanceof Extremes.Calculated figure)
      @template.figures.value(texts, figure.value())
    @else
      <td class="extremes" data-pending="${each == Extremes.Lacking.LATER || each == Extremes.Lacking.AWAITED ? "true" : null}"><small>${texts.get("campaign.lacking." + each)}</small></td>
    @endif
  @endfor
</tr>
