@import gg.jte.Content
@import io.landfall.bot.state.file.StatementWords
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.check.CheckList
@import io.landfall.totals.statement.ShownStatement
@import io.landfall.contract.reading.Statement
@import io.landfall.contract.reading.Statement.Kind
@import java.util.Map
@import java.util.stream.Stream
@param Texts texts
@param ShownStatement shown
@param boolean showsCells
@param String storedLabel = ""
@param Map<Kind, String> links = java.util.Map.of()
@param Map<Kind, Content> actions = java.util.Map.of()
<%-- What is lost, then the balance, then the cells of its other lines. --%>
<div class="statement">
  @if(shown.loss().isPresent())
    <div id="lines-unproven" class="message warning">
      <b><bdi>${texts.said(shown.loss().get())}</bdi></b>
      @if(showsCells)@template.statement.excerpts(texts, shown.statement().item(Kind.UNPROVEN).orElseThrow())@endif
      ${actions.get(Kind.UNPROVEN)}
    </div>
  @endif
  <div class="wide" tabindex="0" role="region" aria-label="${texts.get("statement.title")}">
    <table class="balance">
      @if(!shown.statement().columns().isEmpty())
        <thead><tr>
          <td></td>
          @for(String column : shown.statement().columns())<th scope="col" class="number"><bdi>${column}</bdi></th>@endfor
          <td class="count"></td>
        </tr></thead>
      @endif
      <tbody>
        @for(ShownStatement.Line line : shown.balance())
          <tr class="${line.is(Kind.UNPROVEN) ? "deducted lost" : line.isDeducted() ? "deducted" : line.is(Kind.COUNTED) ? "counted" : null}">
            <th scope="row">
              <a href="${line.item().map(item -> links.get(item.kind())).orElse(null)}">${line.is(Kind.COUNTED) && !storedLabel.isEmpty() ? storedLabel : texts.said(line.label())}</a>
              <small>${texts.said(line.count())}</small>
            </th>
            @for(var amount : line.amounts())
              <td class="number">${amount.signum() == 0 && line.isDeducted() ? "" : StatementWords.amount(amount, texts)}</td>
            @endfor
            <td class="number count">${texts.said(line.count())}</td>
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
  @for(ShownStatement.Line line : Stream.concat(shown.balance().stream(), shown.others().stream()).filter(each -> each.item().isPresent() && !each.is(Kind.UNPROVEN)).toList())
    !{Statement.Item item = line.item().orElseThrow();}
    @if(showsCells && !item.excerpts().isEmpty())
      <details id="lines-${CheckList.word(item.kind())}">
        <summary>${texts.said(line.label())}: ${texts.said(line.count())}</summary>
        @template.statement.excerpts(texts, item)
        ${actions.get(item.kind())}
      </details>
    @elseif(!item.kind().hasAmounts())
      <p class="hint">${texts.said(line.label())}: ${texts.said(line.count())}</p>
    @endif
  @endfor
</div>
