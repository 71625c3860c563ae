@import io.landfall.contract.json.Json
@import io.landfall.contract.text.FormulaEscape
@param String column
@param String text
@param boolean isFaulty
<%-- Browsers change line breaks and NUL in a field, so data-text has the exact text as JSON. --%>
!{int width = Math.max(6, Math.min(30, text.lines().mapToInt(String::length).max().orElse(0)));}
<td data-text="${Json.pretty(text)}" data-signed="${String.valueOf(FormulaEscape.isSigned(text))}">
  @if(text.contains("\n") || text.contains("\r"))
    <%-- HTML drops the first line break of a textarea. --%>
    <textarea rows="${Math.min(6, (text + " ").lines().count())}" cols="${width}" aria-label="${column}" aria-invalid="${String.valueOf(isFaulty)}">${"\n" + text}</textarea>
  @else
    <input value="${text}" size="${width}" aria-label="${column}" aria-invalid="${String.valueOf(isFaulty)}">
  @endif
</td>
