@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@import io.landfall.contract.internal.recording.Recording
@import io.landfall.contract.internal.recording.TimeBase
@import java.util.List
@param Texts texts
@param EditorForm form
!{var contract = form.values().contract(); var now = form.values().of(Attribute.RECORDING).to();}
!{String time = Recording.timeOf(contract).map(TimeBase::column).orElse("");}
<%-- editor.css shows the fields that the chosen time needs. --%>
<div class="fields" data-set="recording">
  <label>${texts.get("formulas.each-file")}<select name="recording" data-member="recording">
    <option value="">${texts.get("formulas.table")}</option>
    <option value="true" selected="${!now.isEmpty()}">${texts.get("formulas.recording")}</option>
  </select></label>
  <label>${texts.get("formulas.field.time")}<select name="time" data-member="time">
    <option value="" data-needs="rate">${texts.get("formulas.by-rate")}</option>
    @for(var column : form.columns())
      !{String type = form.text(column.name(), Attribute.TYPE); boolean isTime = column.name().equals(time);}
      @if(!type.matches("string|boolean") && !(isTime && now.has("rate")))
        <option value="${column.name()}" selected="${isTime}" data-needs="${form.isNumber(column) ? "unit" : type.equals("time") ? "date" : ""}">${column.titleWithUnit()}</option>
      @endif
    @endfor
    @if(!time.isEmpty() && contract.indexOf(time) < 0)<option selected>${time}</option>@endif
  </select></label>
  <label data-needed="date">${texts.get("formulas.field.date")}<select name="date" data-member="date">@template.editor.options(form.columnsOf("date|timestamp"), now.path("date").asText())</select></label>
  <label data-needed="unit">${texts.get("formulas.counted-in")}<select name="unit" data-member="unit">
    <option value="">${texts.get("formulas.own-unit")}</option>
    @for(String since : List.of("", TimeBase.Elapsed.SINCE_1970))
      @for(TimeBase.Unit unit : TimeBase.Unit.values())
        <option value="${unit.symbol() + since}">${texts.get("formulas.unit." + unit.symbol())}@if(!since.isEmpty()) ${texts.get("formulas.since-1970")}@endif</option>
      @endfor
    @endfor
  </select></label>
  <label data-needed="rate">${texts.get("formulas.field.rate")}<input type="text" inputmode="decimal" name="rate" data-member="rate" value="${now.path("rate").asText()}"></label>
</div>
<p class="hint">${texts.get("formulas.about.time")}</p>
