@import io.landfall.bot.page.rejects.RejectsView
@import io.landfall.bot.text.Texts
@param Texts texts
@param RejectsView view
@param RejectsView.Line line
!{String id = "line-" + view.found().file().fileId() + "-" + line.row().row();}
<div class="reject" role="group" aria-labelledby="${id}" data-key="${line.row().row()}:${line.row().texts().hashCode()}" data-row="${line.row().row()}" data-line="${line.place().line()}">
  <p><span><b id="${id}">${texts.get("rejects.line", texts.said(line.place().inWords()))}</b> <bdi>${texts.said(line.reason())}</bdi></span>
    <button type="button" class="danger" data-post="${view.drop(line)}" data-ask="${texts.get("rejects.drop.why", 1)}">${texts.get("rejects.drop")}</button></p>
  <div class="cells">
    @for(RejectsView.Cell cell : line.cells())
      @template.cell(cell = cell)
    @endfor
  </div>
  @if(!line.folded().isEmpty())
    <details>
      <summary>${texts.get("rejects.columns.more", line.folded().size())}</summary>
      <div class="cells">
        @for(RejectsView.Cell cell : line.folded())
          @template.cell(cell = cell)
        @endfor
      </div>
    </details>
  @endif
</div>
