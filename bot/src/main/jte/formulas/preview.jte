@import io.landfall.bot.page.formula.ShownPreview
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param ShownPreview shown
<div data-preview="${shown.json()}">
  @if(shown.result().isPresent())
    !{var result = shown.result().get();}
    @if(shown.hasChart(result))
      @template.picture.canvas(texts = texts, axis = "NUMBER", title = texts.get(result.hasTime() ? "formulas.seconds" : "formulas.row"))
    @endif
    !{List<List<String>> table = shown.table(result);}
    @if(table.size() > 1)
      <div class="wide" tabindex="0" role="region" aria-label="${texts.get("formulas.preview")}">
        <table class="sample">
          <thead><tr>@for(String header : table.get(0))<th scope="col"><bdi>${header}</bdi></th>@endfor</tr></thead>
          <tbody>
            @for(List<String> row : table.subList(1, table.size()))
              <tr>@for(String cell : row)<td><bdi>${cell}</bdi></td>@endfor</tr>
            @endfor
          </tbody>
        </table>
      </div>
    @endif
  @endif
</div>
