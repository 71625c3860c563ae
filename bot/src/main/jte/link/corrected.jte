@import io.landfall.bot.page.cell.ShownRow
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.sheet.RowView
@import io.landfall.drafting.preview.CorrectedRowsRequest
@import java.util.List
@param Texts texts
@param String address
@param CorrectedRowsRequest.Rows rows
<details id="corrected">
  <summary>${texts.get("cells.link", rows.all())}</summary>
  @if(rows.all() > rows.first().size())<p>${texts.get("cells.first", rows.first().size(), rows.all())}</p>@endif
  @for(RowView row : rows.first())
    !{ShownRow shown = new ShownRow(row, texts);}
    <form class="reject" action="${address}/correct?again=true" method="post" data-row="${row.number()}" data-line="${row.place().line()}">
      <p><b>${shown.place()}</b></p>
      @for(RowView.Cell cell : row.cells().stream().filter(RowView.Cell::isCorrected).toList())
        <label><bdi>${cell.title()}</bdi> · ${texts.get("cells.in-file")} <bdi>${shown.shown(cell.column(), cell.original())}</bdi>
          <input type="text" value="${shown.typed(cell.column(), cell.value())}" data-column="${cell.column()}" autocomplete="off"></label>
      @endfor
      <p><button>${texts.get("cells.correct")}</button> <button value="undo">${texts.get("cells.restore")}</button></p>
      <p class="problem" role="alert"></p>
    </form>
  @endfor
</details>
