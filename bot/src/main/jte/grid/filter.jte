@import io.landfall.bot.page.rows.GridColumn
@import io.landfall.bot.page.rows.GridView
@import io.landfall.bot.state.selection.RowFilter.Operator
@import io.landfall.bot.state.selection.RowSelection
@import io.landfall.bot.state.selection.RowSelection.Key
@import io.landfall.bot.text.Texts
@param Texts texts
@param GridView view
@param String problem
!{RowSelection selection = view.selection();}
<div class="groups chips">
  @for(GridView.Chip chip : view.chips())
    <a href="${chip.without().address()}" aria-label="${texts.get("grid.remove", chip.text())}"><bdi>${chip.text()}</bdi> ×</a>
  @endfor
  <details id="filters" open="${!problem.isEmpty()}">
    <summary>${texts.get("grid.filter")}</summary>
    @if(!problem.isEmpty())<p class="message warning" role="alert"><bdi>${problem}</bdi></p>@endif
    <form action="${RowSelection.of(selection.dataset()).address()}">
      @template.grid.kept(selection = selection.without(Key.FROM, Key.TO))
      <label>${texts.get("grid.column")}
        <select name="column">@for(GridColumn column : view.columns())<option value="${column.name()}">${column.title()}</option>@endfor</select>
      </label>
      <label>${texts.get("grid.is")}
        <select name="is">@for(Operator operator : Operator.values())<option value="${operator.word()}">${texts.get("grid.is." + operator.word())}</option>@endfor</select>
      </label>
      <label>${texts.get("grid.value")} <input type="text" name="value" maxlength="200"></label>
      @if(!view.senders().isEmpty() && selection.get(Key.SENDER).isEmpty())
        <label>${texts.get("grid.sender")}
          <select name="of"><option value="">${texts.get("grid.all-senders")}</option>@for(String sender : view.senders())<option value="${sender}">${sender}</option>@endfor</select>
        </label>
      @endif
      <label>${texts.get("grid.from")} <input type="date" name="from" max="9999-12-31" value="${selection.get(Key.FROM).orElse("")}"></label>
      <label>${texts.get("grid.to")} <input type="date" name="to" max="9999-12-31" value="${selection.get(Key.TO).orElse("")}"></label>
      <button>${texts.get("grid.apply")}</button>
    </form>
    <p><a id="spellings" data-keep="spellings" hidden>${texts.get("grid.spellings")}</a></p>
  </details>
</div>
