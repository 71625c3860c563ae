@import io.landfall.bot.rejects.RejectsView
@import io.landfall.bot.text.Texts
@import io.landfall.contract.ledger.RejectOverview.Filter
@import java.util.List
@param Texts texts
@param RejectsView view
!{List<RejectsView.Line> lines = view.lines(); long skip = view.overview().skip();}
<h2 id="rows">${texts.get("rejects.each")}</h2>
<p>@if(view.overview().matching() > lines.size() && !lines.isEmpty())${texts.get("rejects.shown", skip + 1, skip + lines.size(), view.overview().matching())}@endif
  @if(!view.overview().filter().equals(Filter.ALL) || lines.isEmpty())<a href="${view.path()}#rows">${texts.get("rejects.show-all")}</a>@endif</p>
<form id="cells" data-send="${view.correct()}">
  @for(RejectsView.Line line : lines)
    <div class="reject" role="group" aria-labelledby="line-${line.row().row()}" data-key="${line.row().row()}:${line.row().texts().hashCode()}" data-row="${line.row().row()}" data-line="${line.place().line()}">
      <p><span><b id="line-${line.row().row()}">${texts.get("rejects.line", texts.said(line.place().inWords()))}</b> <bdi>${texts.said(line.reason())}</bdi></span>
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
  @endfor
  <p class="send"><button id="correct" class="main" disabled>${texts.get("rejects.send")}</button></p>
</form>
<p class="actions">
  @if(skip > 0)<a class="button" rel="prev" href="${view.page(-1)}">${texts.get("rejects.previous")}</a>@endif
  @if(skip + lines.size() < view.overview().matching())<a class="button" rel="next" href="${view.page(1)}">${texts.get("rejects.next")}</a>@endif
  <a class="button" href="${view.path()}/workbook">${texts.get("rejects.workbook")}</a>
</p>
