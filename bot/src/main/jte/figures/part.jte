@import io.landfall.bot.page.campaign.Published
@import io.landfall.bot.page.figure.FigureGrid
@import io.landfall.bot.state.totals.SeenFigures
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@param Texts texts
@param Person person
@param DatasetContract contract
@param SeenFigures figures
@param Published<FigureGrid> grid
@template.layout(texts = texts, person = person, title = contract.title(), content = @`
  <h2>${texts.get("formulas.section.figure")}</h2>
  @for(var problem : figures.problems())<p class="message"><bdi>${texts.said(problem)}</bdi></p>@endfor
  @if(!figures.parsed().isEmpty())@template.figures.grid(texts, grid)@endif
  <p class="senders"><a href="/datasets/${contract.dataset()}/formulas#figure">${texts.get("formulas.page")}</a></p>
`)
