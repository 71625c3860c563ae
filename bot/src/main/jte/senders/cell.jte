@import io.landfall.bot.page.sender.DeliveryTable
@import io.landfall.bot.page.sender.DeliveryTable.State
@import io.landfall.bot.text.Texts
@import java.time.LocalDate
@import java.time.ZoneId
@param Texts texts
@param DeliveryTable.Cell cell
@param ZoneId zone
!{State state = cell.state();}
<td class="${state.style()}">
  @if(cell.file().isPresent())
    <a class="state" href="/files/${cell.file().get()}">${texts.get("deliveries." + state.name())}</a>
  @elseif(state != State.NOT_EXPECTED)
    <span class="state">${texts.get("deliveries." + state.name())}</span>
  @endif
  @if(cell.time().isPresent())
    <small>${texts.get(state == State.MISSING || state == State.AWAITED ? "deliveries.reminded" : "deliveries.arrived", texts.day(LocalDate.ofInstant(cell.time().get(), zone)))}</small>
  @endif
</td>
