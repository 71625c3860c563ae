@import io.landfall.bot.page.campaign.Run
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import java.util.List
@param Texts texts
@param Person person
@param DatasetContract contract
@param List<Run> runs
@param String lines
@param String problem
@template.layout(texts = texts, person = person, title = texts.get("campaign.overlay-title"), assets = List.of("picture.js", "picture.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "overview", isBelow = true)
  <h1>${texts.get("campaign.overlay-title")}</h1>
  @if(problem.isEmpty())
    <p class="names">
      @for(Run run : runs)<span><a href="${run.address()}"><bdi>${run.name()}</bdi></a> @template.campaign.verdict(texts, run.verdict().verdict())</span>@endfor
    </p>
    @for(Run run : runs)
      @if(run.isOutdated())<p class="message warning"><bdi>${run.name()}</bdi>: ${texts.get("campaign.outdated-run")}</p>@endif
    @endfor
    @template.picture.section(texts = texts, dataset = contract.dataset(), isRun = true, overlay = lines)
  @else
    <p class="message warning">${problem}</p>
  @endif
`)
