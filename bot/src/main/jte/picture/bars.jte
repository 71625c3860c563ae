@import io.landfall.bot.page.picture.BarRows
@import io.landfall.bot.page.picture.Totals
@import io.landfall.bot.text.Texts
@import io.landfall.contract.message.Message
@import io.landfall.contract.text.UntrustedText
@import java.time.YearMonth
@import java.util.Optional
@param Texts texts
@param String title
@param Optional<Message> number
@param Totals.Bars bars
@param BarRows rows
<div class="wide" tabindex="0" role="region" aria-label="${texts.get("picture.totals")}: ${title}">
  <table class="${rows.areMonths() ? "months" : "categories"}">
    <thead><tr>
      <th scope="col"><bdi>${title}</bdi></th>
      <th scope="col" class="number">${texts.get("picture.rows")}</th>
      @if(number.isPresent())<th scope="col" class="number"><bdi>${texts.said(number.get())}</bdi></th>@endif
    </tr></thead>
    <tbody>
      @for(Totals.Bar bar : bars.shown())
        <tr>
          <td><bdi>${bar.label().isBlank() ? texts.get("picture.empty") : rows.areMonths() ? texts.month(YearMonth.parse(bar.label())) : UntrustedText.line(bar.label(), 200)}</bdi>
            @if(bars.lacking().containsKey(bar.label()))<small><bdi>${texts.said(bars.lacking().getOrDefault(bar.label(), Message.NONE))}</bdi></small>@endif
            <svg aria-hidden="true" viewBox="0 0 100 1" preserveAspectRatio="none"><rect x="${bars.start(bar)}" width="${bars.length(bar)}" height="1"></rect></svg></td>
          <td class="number">@template.grid.total(figure = texts.number(bar.rows()), rows = Optional.of(rows.of(bar)).filter(any -> number.isEmpty()))</td>
          @if(number.isPresent())<td class="number">@template.grid.total(figure = bar.sum().map(texts::number).orElse("–"), rows = Optional.of(rows.of(bar)))</td>@endif
        </tr>
      @endfor
      @if(bars.rest().rows() > 0)
        <tr><td>${texts.get("picture.rest")}</td><td class="number">@template.grid.total(figure = texts.number(bars.rest().rows()), rows = rows.rest(bars).filter(any -> number.isEmpty()))</td>
          @if(number.isPresent())<td class="number">@template.grid.total(figure = bars.rest().sum().map(texts::number).orElse("–"), rows = rows.rest(bars))</td>@endif</tr>
      @endif
    </tbody>
    <tfoot><tr><td>${texts.get("picture.total")}</td><td class="number">@template.grid.total(figure = texts.number(bars.total().rows()), rows = Optional.of(rows.all()).filter(any -> number.isEmpty()))</td>
      @if(number.isPresent())<td class="number">@template.grid.total(figure = bars.total().sum().map(texts::number).orElse("–"), rows = Optional.of(rows.all()))</td>@endif</tr></tfoot>
  </table>
</div>
