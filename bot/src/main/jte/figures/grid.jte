@import io.landfall.bot.page.campaign.Published
@import io.landfall.bot.page.figure.FigureGrid
@import io.landfall.bot.text.Texts
@param Texts texts
@param Published<FigureGrid> grid
@if(grid.value().isEmpty())
  <p class="message" data-pending="${grid.isAwaited() ? "true" : null}">${grid.problem()}</p>
@else
  <div class="wide" tabindex="0" role="region" aria-label="${texts.get("formulas.section.figure")}">
    <table>
      <thead><tr><td></td>@for(String header : grid.value().get().headers())<th scope="col" class="number"><bdi>${header}</bdi></th>@endfor</tr></thead>
      <tbody>
        @for(FigureGrid.Row row : grid.value().get().rows())
          <tr><th scope="row"><bdi>${row.title()}</bdi></th>@for(var value : row.values())@template.figures.value(texts, value)@endfor</tr>
        @endfor
      </tbody>
    </table>
  </div>
  @template.remarks(texts, grid.value().get().remarks())
@endif
