@import io.landfall.bot.page.overview.OverviewTable
@import io.landfall.bot.notice.schedule.DeliveryGrid.Status
@import io.landfall.bot.text.Texts
@import java.time.LocalDate
@import java.util.List
@import java.util.Optional
@param Texts texts
@param OverviewTable table
@param boolean hasTotal = true
@param String suffix = ""
<%-- The total of the last period that has data, and who has delivered for it. The suffix keeps the ids of several datasets apart. --%>
@if(table.grid().lastDelivered().isPresent())
  !{LocalDate period = table.grid().lastDelivered().get(); List<String> open = table.senders(period, Status.MISSING, Status.AWAITED); int delivered = table.senders(period, Status.DELIVERED).size();}
  @if(hasTotal)
    <div class="lead" id="period-total${suffix}">
      <dt><bdi>${table.measure(texts)}</bdi>, ${table.title(period, texts)}</dt>
      <dd>@template.figure(texts = texts, table = table, period = Optional.of(period))</dd>
    </div>
  @endif
  @if(!table.contract().senders().expected().isEmpty())
    <div id="delivered${suffix}" class="${table.senders(period, Status.MISSING).isEmpty() ? "" : "partly"}">
      <dt>${texts.get("overview.delivered", table.title(period, texts))}</dt>
      <dd>${texts.get("overview.some-of", delivered, delivered + open.size())}
        @if(!open.isEmpty())
          <small><bdi>${texts.get("overview.open", String.join(", ", open.stream().limit(5).toList()) + (open.size() > 5 ? " …" : ""))}</bdi></small>
          @if(table.contract().arrival().deliveries().isPresent())
            !{var rules = table.grid().rules();}
            <small title="${table.grid().deadline(period, texts)}">${texts.get("overview.due")} ${texts.day(LocalDate.ofInstant(rules.on(period).due(), rules.zone()))}</small>
          @endif
        @endif
      </dd>
    </div>
  @endif
@endif
