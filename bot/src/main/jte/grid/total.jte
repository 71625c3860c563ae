@import io.landfall.bot.state.selection.RowSelection
@import java.util.Optional
@param String figure
@param Optional<RowSelection> rows
!{Optional<String> address = rows.map(RowSelection::address).filter(text -> text.length() <= RowSelection.MAX_ADDRESS_LENGTH);}@if(address.isPresent())<a class="total" href="${address.get()}">${figure}</a>@else${figure}@endif