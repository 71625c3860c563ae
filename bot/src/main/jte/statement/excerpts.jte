@import io.landfall.bot.state.file.StatementWords
@import io.landfall.bot.text.Texts
@import io.landfall.totals.statement.ShownStatement
@import io.landfall.contract.reading.Statement
@param Texts texts
@param Statement.Item item
@if(!item.excerpts().isEmpty())
  <%-- A list that is cut off anyway stays short. --%>
  !{var first = item.excerpts().stream().limit(item.lines() > item.excerpts().size() ? 5 : item.lines()).toList();}
  !{int width = first.stream().mapToInt(line -> line.cells().size()).max().orElse(0);}
  <div class="wide" tabindex="0" role="region" aria-label="${texts.said(ShownStatement.called(item.kind()))}">
    <table class="sample">
      @for(Statement.Excerpt line : first)
        <tr>
          <th scope="row" class="place"><bdi>${StatementWords.place(line, texts)}</bdi></th>
          @for(int at = 0; at < width; at++)<td><bdi>${at < line.cells().size() ? line.cells().get(at) : ""}</bdi></td>@endfor
        </tr>
      @endfor
    </table>
  </div>
  @if(item.lines() > first.size())<small>${texts.get("more", item.lines() - first.size())}</small>@endif
@endif
