@import io.landfall.bot.state.file.TextColumns
@import io.landfall.bot.text.Texts
@import io.landfall.contract.reading.Question
@import java.util.List
@param Texts texts
@param TextColumns textColumns
@param Question.Choice choice
@param boolean isDifference
@if(!choice.rows().isEmpty())
  <div class="wide" tabindex="0">
    <table class="sample">
      <thead><tr>@for(String column : choice.columns())<th scope="col"><bdi>${column}</bdi></th>@endfor</tr></thead>
      <tbody>
        @for(List<String> row : choice.rows())
          <tr>@for(int i = 0; i < row.size(); i++)
            !{String header = i < choice.columns().size() ? choice.columns().get(i) : ""; String[] both = row.get(i).split(" → ", -1);}
            <td>@if(isDifference && both.length == 2)<del><bdi>${textColumns.changed(header, both[0], both[1], texts)}</bdi></del> <ins><bdi>${textColumns.changed(header, both[1], both[0], texts)}</bdi></ins>@else<bdi>${textColumns.cell(header, row.get(i), texts)}</bdi>@endif</td>
          @endfor</tr>
        @endfor
      </tbody>
    </table>
  </div>
  @if(isDifference)<small>${texts.get("replace.legend")}</small>@endif
@endif
