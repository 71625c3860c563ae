@import io.landfall.bot.page.campaign.Published
@import io.landfall.bot.page.figure.FigureGrid
@import io.landfall.bot.text.Texts
@param Texts texts
@param Published<FigureGrid> grid
<div data-preview='{"summary": ""}'>@template.figures.grid(texts, grid)</div>
