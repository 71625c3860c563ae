@import io.landfall.bot.notice.receipt.Receipt
@import io.landfall.bot.text.Texts
@param Texts texts
@param Receipt receipt
<div class="receipt">
  <p><strong>${receipt.headline()}</strong></p>
  @if(receipt.statement().isPresent())
    @template.statement.table(texts = texts, shown = receipt.statement().get(), showsCells = true)
  @endif
  @if(!receipt.lines().isEmpty())
    <table>
      @for(Receipt.Line line : receipt.lines())
        <tr><th scope="row"><bdi>${line.label()}</bdi></th><td>${line.value()}</td></tr>
      @endfor
    </table>
  @endif
  @if(!receipt.remarks().isEmpty())
    <ul>
      @for(String remark : receipt.remarks())<li><bdi>${remark}</bdi></li>@endfor
    </ul>
  @endif
</div>
