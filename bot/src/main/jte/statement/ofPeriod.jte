@import io.landfall.bot.page.period.PeriodPages
@import io.landfall.bot.page.period.PeriodStatements
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.check.CheckList
@import io.landfall.totals.statement.JoinedStatement
@import io.landfall.totals.statement.ShownStatement
@import io.landfall.contract.message.Message
@import io.landfall.contract.reading.Statement.Kind
@param Texts texts
@param String dataset
@param PeriodStatements.Stated stated
<%-- Each item opens to its files, whose pages have the cells. --%>
<div id="content">
  @if(stated.statement().isEmpty())
    <p class="hint">${texts.said(stated.problem())}</p>
  @else
    !{JoinedStatement joined = stated.statement().get();}
    @if(!joined.reconciles())<p class="message warning"><b><bdi>${texts.said(joined.difference())}</bdi></b></p>@endif
    @if(stated.headline().isPresent())@template.statement.headline(texts, dataset, stated.headline().get())@endif
    @template.statement.table(texts = texts, shown = joined.shown(), showsCells = false)
    @for(ShownStatement.Line line : joined.shown().balance().stream().filter(ShownStatement.Line::isDeducted).toList())
      !{Kind kind = line.item().orElseThrow().kind(); var parts = joined.partsWith(kind);}
      <details id="files-${CheckList.word(kind)}" open="${kind == Kind.UNPROVEN}">
        <summary>${texts.get("statement.files", texts.said(line.label()), parts.size())}</summary>
        <ul>
          @for(var part : parts.stream().limit(PeriodPages.MAX_FILES).toList())
            <li><a href="/datasets/${dataset}/files/${part.file().fileId()}"><bdi>${part.file().name()}</bdi></a>
              <small><bdi>${texts.said(new ShownStatement(part.statement()).figures(part.statement().item(kind).orElseThrow()))}</bdi></small></li>
          @endfor
          @if(parts.size() > PeriodPages.MAX_FILES)<li>${texts.get("statement.more-files", parts.size() - PeriodPages.MAX_FILES)}</li>@endif
        </ul>
      </details>
    @endfor
    @for(Message note : joined.notes())<p class="hint"><bdi>${texts.said(note)}</bdi></p>@endfor
  @endif
</div>
