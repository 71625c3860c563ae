@import io.landfall.bot.picture.Totals
@import io.landfall.bot.text.Texts
@import io.landfall.contract.message.Message
@import io.landfall.contract.text.UntrustedText
@import java.time.YearMonth
@import java.util.Optional
@param Texts texts
@param String title
@param Optional<Message> number
@param Totals.Bars bars
@param boolean areMonths
<div class="wide" tabindex="0" role="region" aria-label="${texts.get("picture.totals")}: ${title}">
  <table class="${areMonths ? "months" : "categories"}">
    <thead><tr>
      <th scope="col"><bdi>${title}</bdi></th>
      <th scope="col" class="number">${texts.get("picture.rows")}</th>
      @if(number.isPresent())<th scope="col" class="number"><bdi>${texts.said(number.get())}</bdi></th>@endif
    </tr></thead>
    <tbody>
      @for(Totals.Bar bar : bars.shown())
        <tr>
          <td><bdi>${bar.label().isBlank() ? texts.get("picture.empty") : areMonths ? texts.month(YearMonth.parse(bar.label())) : UntrustedText.line(bar.label(), 200)}</bdi>
            <svg aria-hidden="true" viewBox="0 0 100 1" preserveAspectRatio="none"><rect x="${bars.start(bar)}" width="${bars.length(bar)}" height="1"></rect></svg></td>
          <td class="number">${texts.number(bar.rows())}</td>
          @if(number.isPresent())<td class="number">${bar.sum().map(texts::number).orElse("–")}</td>@endif
        </tr>
      @endfor
      @if(bars.rest().rows() > 0)
        <tr><td>${texts.get("picture.rest")}</td><td class="number">${texts.number(bars.rest().rows())}</td>
          @if(number.isPresent())<td class="number">${bars.rest().sum().map(texts::number).orElse("–")}</td>@endif</tr>
      @endif
    </tbody>
    <tfoot><tr><td>${texts.get("picture.total")}</td><td class="number">${texts.number(bars.total().rows())}</td>
      @if(number.isPresent())<td class="number">${bars.total().sum().map(texts::number).orElse("–")}</td>@endif</tr></tfoot>
  </table>
</div>
