@import io.landfall.bot.page.rejects.RejectsView
@param RejectsView.Cell cell
<label><bdi>${cell.title()}</bdi>
  @if(cell.isLong())
    <%-- HTML drops the first line break of a textarea, and turns the others into LF. --%>
    <textarea cols="${cell.width()}" data-column="${cell.column()}" data-crlf="${cell.text().contains("\r\n") ? "true" : "false"}" aria-invalid="${String.valueOf(cell.isFaulty())}">${"\n" + cell.text()}</textarea>
  @else
    <input type="text" value="${cell.text()}" size="${cell.width()}" data-column="${cell.column()}" aria-invalid="${String.valueOf(cell.isFaulty())}" autocomplete="off">
  @endif
</label>
