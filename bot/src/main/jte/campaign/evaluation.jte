@import io.landfall.bot.page.campaign.Run
@import io.landfall.bot.page.campaign.RunList
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.comparison.AddedConditions
@import java.util.List
@import java.util.Set
@param Texts texts
@param RunList list
@param Set<String> working
!{long outdated = list.count(Run::isOutdated); long done = list.count(run -> run.before().isPresent()); long moved = list.count(Run::hasMoved);}
!{long busy = list.count(run -> run.isOutdated() && working.contains(run.version().path()));}
@if(outdated > busy)
  <form id="again" class="message warning" data-send="/datasets/${list.contract().dataset()}/reprocess">
    ${texts.get("campaign.outdated-runs", outdated)}
    !{AddedConditions added = AddedConditions.of(list.contract()); List<Run> wrong = list.all().stream().filter(run -> added.outdate(run.version().stored())).toList();}
    @if(!wrong.isEmpty())
      <p>${texts.get("campaign.added-condition")}</p>
      <ul>@for(String formula : added.formulas())<li><code>${formula}</code></li>@endfor</ul>
      <details open="${wrong.size() <= 10}">
        <summary>${texts.get("campaign.added-condition-runs", wrong.size())}</summary>
        <ul>@for(Run run : wrong)<li><a href="${run.address()}"><bdi>${run.name()}</bdi></a></li>@endfor</ul>
      </details>
    @endif
    <p class="actions senders"><button class="main" name="withFailed" value="true">${texts.get("campaign.again")}</button></p>
  </form>
@endif
@if(done + busy > 0)
  <div id="evaluated" class="message backlog">
    <b>${texts.get("campaign.progress", done, done + outdated)}</b>
    @if(outdated > 0)<progress max="${done + outdated}" value="${done}" aria-label="${texts.get("campaign.progress", done, done + outdated)}"></progress>@endif
    @if(moved > 0)
      <details open="${moved <= 10}">
        <summary>${texts.get("campaign.moved", moved)}</summary>
        <ul>
          @for(Run run : list.all().stream().filter(Run::hasMoved).toList())
            <li><a href="${run.address()}"><bdi>${run.name()}</bdi></a>:
              @template.campaign.verdict(texts, run.before().orElseThrow().verdict()) → @template.campaign.verdict(texts, run.verdict().verdict())</li>
          @endfor
        </ul>
      </details>
    @elseif(outdated == 0)
      ${texts.get("campaign.none-moved")}
    @endif
  </div>
@endif
