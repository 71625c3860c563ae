@import io.landfall.bot.text.Texts
@import io.landfall.contract.message.Message
@import java.util.List
@param Texts texts
@param List<Message> remarks
@param boolean isInCell = false
<%-- The one state beside a figure. In a cell of a table it is a sign without words. --%>
@if(!remarks.isEmpty())
  !{String state = texts.get("overview.remarked", remarks.size());}
  <details class="remarked">
    @if(isInCell)<summary aria-label="${state}" title="${state}"></summary>@else<summary>${state}</summary>@endif
    <ul>@for(Message remark : remarks)<li><bdi>${texts.said(remark)}</bdi></li>@endfor</ul>
  </details>
@endif
