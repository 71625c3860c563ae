@import io.landfall.bot.page.rejects.RejectsView
@import io.landfall.bot.text.Texts
@import io.landfall.contract.ledger.RejectOverview.Filter
@import java.util.List
@param Texts texts
@param RejectsView view
!{List<RejectsView.Line> lines = view.lines(); long skip = view.overview().skip();}
<h2 id="rows">${texts.get("rejects.each")}</h2>
<p>@if(view.overview().matching() > lines.size() && !lines.isEmpty())${texts.get("rejects.shown", skip + 1, skip + lines.size(), view.overview().matching())}@endif
  @if(!view.overview().filter().equals(Filter.ALL) || lines.isEmpty())<a href="${view.path()}#rows">${texts.get("rejects.show-all")}</a>@endif</p>
<form id="cells" data-cells data-send="${view.correct()}">
  @for(RejectsView.Line line : lines)
    @if(!view.isOneOfMany(line))@template.rejectLine(texts, view, line)@endif
  @endfor
  @if(lines.stream().anyMatch(view::isOneOfMany))
    <details id="alike">
      <summary>${texts.get("rejects.alike")}</summary>
      @for(RejectsView.Line line : lines)
        @if(view.isOneOfMany(line))@template.rejectLine(texts, view, line)@endif
      @endfor
    </details>
  @endif
  <p class="send"><button id="correct" class="main" disabled>${texts.get("rejects.send")}</button></p>
</form>
<p class="actions">
  @if(skip > 0)<a class="button" rel="prev" href="${view.page(-1)}">${texts.get("rejects.previous")}</a>@endif
  @if(skip + lines.size() < view.overview().matching())<a class="button" rel="next" href="${view.page(1)}">${texts.get("rejects.next")}</a>@endif
  <a class="button" href="${view.path()}/workbook">${texts.get("rejects.workbook")}</a>
</p>
