@import io.landfall.bot.page.rejects.RejectsView
@import io.landfall.bot.text.Texts
@import java.util.List
@import java.util.stream.Stream
@param Texts texts
@param String address
@param RejectsView rejects
!{List<RejectsView.Line> lines = rejects.lines(); long all = rejects.found().all();}
@if(all > lines.size())<p>${texts.get("link.first-rows", lines.size(), all)}</p>@endif
<form id="cells" action="${address}/correct" method="post">
  @for(RejectsView.Line line : lines)
    !{List<RejectsView.Cell> faulty = line.cells().stream().filter(RejectsView.Cell::isFaulty).toList();}
    !{List<RejectsView.Cell> others = Stream.concat(line.cells().stream(), line.folded().stream()).filter(cell -> !cell.isFaulty()).toList();}
    <div class="reject" role="group" aria-labelledby="line-${line.row().row()}" data-row="${line.row().row()}" data-line="${line.place().line()}">
      <p><b id="line-${line.row().row()}">${texts.get("rejects.line", texts.said(line.place().inWords()))}</b>
        <small><bdi>${String.join(" · ", others.stream().filter(cell -> !cell.isLong() && !cell.text().isBlank()).limit(4).map(RejectsView.Cell::text).toList())}</bdi></small></p>
      <p><bdi>${texts.said(line.reason())}</bdi></p>
      @for(RejectsView.Cell cell : faulty)
        @template.cell(cell = cell)
      @endfor
      @if(!others.isEmpty())
        <details open="${faulty.isEmpty()}">
          <summary>${texts.get("link.other-cells")}</summary>
          @for(RejectsView.Cell cell : others)
            @template.cell(cell = cell)
          @endfor
        </details>
      @endif
    </div>
  @endfor
  <button id="correct" class="main">${texts.get("link.save")}</button>
  <p class="problem" role="alert"></p>
</form>
<details id="other-ways">
  <summary>${texts.get("link.other-ways")}</summary>
  <p><a class="button" href="${address}/workbook">${texts.get("link.workbook")}</a></p>
  <p><small>${texts.get("link.workbook.hint")}</small></p>
  <form action="${address}/drop" method="post" data-confirm="${texts.get("link.drop.confirm")}">
    <button class="danger">${texts.get("link.drop", all)}</button>
    <p class="problem" role="alert"></p>
  </form>
</details>
