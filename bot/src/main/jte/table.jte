@import io.landfall.bot.text.Texts
@import io.landfall.contract.ledger.TableSample
@import java.util.List
@import java.util.function.Predicate
@import java.util.function.UnaryOperator
@param Texts texts
@param TableSample sample
@param UnaryOperator<String> titles
@param Predicate<String> isFraction
@param boolean isBrief = false
<div class="wide" tabindex="0" role="region" aria-label="${texts.get("rows.first")}">
  <table class="sample">
    <thead>
      <tr>
        @for(TableSample.Column column : sample.columns())
          <th scope="col"><bdi>${titles.apply(column.name())}</bdi></th>
        @endfor
      </tr>
      @if(!isBrief)
        <tr class="profile">
          @for(TableSample.Column column : sample.columns())
            <td>
              @if(!column.least().equals(column.most()))<span>${texts.rounded(column.least(), isFraction.test(column.name()))} … ${texts.rounded(column.most(), isFraction.test(column.name()))}</span>@endif
              @if(column.different() == 1)
                <span>${texts.get("rows.same")}</span>
              @elseif(column.different() > 0)
                <span>${texts.get(column.different() < TableSample.MOST_DIFFERENT ? "rows.different" : "rows.many", column.different())}</span>
              @endif
              @if(column.missing() > 0)<span>${texts.get("rows.missing", column.missing())}</span>@endif
            </td>
          @endfor
        </tr>
      @endif
    </thead>
    <tbody>
      @for(List<String> row : isBrief ? sample.rows().stream().limit(4).toList() : sample.rows())
        <tr>
          @for(int i = 0; i < row.size(); i++)
            <td><bdi>${sample.columns().get(i).least().isEmpty() ? row.get(i) : texts.cell(row.get(i), isFraction.test(sample.columns().get(i).name()))}</bdi></td>
          @endfor
        </tr>
      @endfor
    </tbody>
  </table>
</div>
@if(!isBrief)<p class="hint">${texts.get("rows.described", sample.described())}</p>@endif
