@import io.landfall.bot.text.Texts
@param Texts texts
@param String message
<%-- Why the rows are not here. Without a message there is no answer yet, and page.js asks again. --%>
@if(message.isEmpty())
  <p class="message" role="status" data-pending>${texts.get("rows.pending")}</p>
@else
  <p class="message">${message}</p>
@endif
