@import io.landfall.bot.page.rejects.RejectsView
@import io.landfall.bot.text.Texts
@import java.util.Optional
@param Texts texts
@param Optional<RejectsView> rejects
@param String message
<%-- One file's part of rejectFiles. --%>
<div id="content">
  @if(rejects.isEmpty())
    @template.pending(texts = texts, message = message)
  @else
    !{RejectsView view = rejects.get(); var lines = view.lines().stream().filter(line -> !view.isOneOfMany(line)).limit(RejectsView.FEW_ROWS).toList();}
    <div data-etag="${view.etag()}">
      @for(var cause : view.overview().causes())
        @if(cause.rows() > RejectsView.FEW_ROWS || cause.values().stream().anyMatch(value -> value.rows() > 1))@template.rejectCause(texts, view, cause)@endif
      @endfor
      <form id="cells-${view.found().file().fileId()}" data-cells data-send="${view.correct()}">
        @for(RejectsView.Line line : lines)@template.rejectLine(texts, view, line)@endfor
      </form>
      @if(view.found().all() == 0)
        <p class="hint">${texts.get("rejects.none")}</p>
      @elseif(view.found().all() > lines.size())
        <p><a href="${view.path()}">${texts.get("rejects.show-all")} (${texts.number(view.found().all())})</a></p>
      @endif
    </div>
  @endif
</div>
