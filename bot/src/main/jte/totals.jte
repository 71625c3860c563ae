@import io.landfall.bot.page.overview.OverviewTable
@import io.landfall.bot.notice.schedule.DeliveryGrid.Status
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import java.time.LocalDate
@import java.util.Optional
@param Texts texts
@param OverviewTable table
!{String home = "/datasets/" + table.contract().dataset(); var periods = table.periods(); var summed = table.totals().summed();}
!{String title = texts.get(table.senders().isEmpty() ? "overview.by-period" : "overview.by-sender"); var numbers = table.numbers();}
<section id="by-sender">
  <div class="filter">
    <h2>${title}</h2>
    @if(table.newer().isPresent() || table.older().isPresent())
      <p class="pages">
        @if(table.older().isPresent())<a href="${table.older().get()}">${texts.get("overview.older")}</a>@endif
        @if(table.newer().isPresent())<a href="${table.newer().get()}">${texts.get("overview.newer")}</a>@endif
      </p>
    @endif
    @if(!numbers.isEmpty())
      <form method="get" action="${home}/overview">
        <select name="total" aria-label="${texts.get("overview.column")}" data-submit>
          <option value="">${texts.get("overview.row-count")}</option>
          @for(Column column : numbers)
            <option value="${column.name()}" selected="${column.name().equals(table.column().orElse(""))}">${column.title()}</option>
          @endfor
        </select>
        @if(summed.units().isMixed())
          <select name="unit" aria-label="${texts.get("overview.unit")}" data-submit>@template.units(texts = texts, units = summed.units(), chosen = table.unit())</select>
        @endif
      </form>
    @endif
  </div>
  <div class="wide" tabindex="0" role="region" aria-label="${title}">
    <table>
      <thead><tr>
        @if(table.senders().isEmpty())<td></td>@else<th scope="col">${texts.get("overview.sender")}</th>@endif
        @for(LocalDate period : periods)<th scope="col" class="number" data-in-view="${table.grid().lastDelivered().equals(Optional.of(period)) ? "true" : null}">${table.title(period, texts)}</th>@endfor
        <th scope="col" class="number">${texts.get("overview.all-time")}</th>
      </tr></thead>
      <tbody>
        @for(String sender : table.senders())
          <tr data-key="sender ${sender}">
            <th scope="row"><bdi>${sender.isEmpty() ? texts.get("overview.no-sender") : sender}</bdi></th>
            @for(LocalDate period : periods)
              !{Status status = table.grid().status(sender, period); var sum = table.totals().of(sender, period);}
              <td class="number" title="${texts.get("overview.rows", table.totals().total(table.unit(), Optional.of(sender), Optional.of(period)).rows())}" data-period="${period.toString()}">
                @if(sum.rows() > 0)@template.figure(texts = texts, table = table, isInCell = true, sender = Optional.of(sender), period = Optional.of(period))@endif
                @if(status != Status.DELIVERED && status != Status.NOT_EXPECTED)
                  <div class="${status == Status.MISSING ? "failed" : ""}"><span class="state">${texts.get("overview." + status.name())}</span></div>
                @endif
                @if(status == Status.EXCUSED)
                  <form class="senders" data-send="${home}/excuse">
                    @if(!table.grid().isExcused(period))<input type="hidden" name="sender" value="${sender}">@endif
                    <input type="hidden" name="from" value="${period.toString()}">
                    <button class="plain" name="undo" value="true">${texts.get("overview.expect")}</button>
                  </form>
                @endif
              </td>
            @endfor
            <td class="number">@if(table.totals().total(table.unit(), Optional.of(sender), Optional.empty()).rows() > 0)@template.figure(texts = texts, table = table, isInCell = true, sender = Optional.of(sender))@endif</td>
          </tr>
        @endfor
      </tbody>
      <tfoot><tr>
        <th scope="row">${texts.get("overview.total")}</th>
        @for(LocalDate period : periods)<td class="number">@template.figure(texts = texts, table = table, isInCell = true, period = Optional.of(period))</td>@endfor
        <td class="number">@template.figure(texts = texts, table = table, isInCell = true)</td>
      </tr></tfoot>
    </table>
  </div>
  @if(!table.totals().byDates())<p class="hint">${texts.get("overview.by-arrival")}</p>@endif
  @if(table.column().isPresent() && !summed.hasSums())<p class="hint">${texts.get("overview.no-sums")}</p>@endif
</section>
