@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@param Texts texts
@param EditorForm form
!{var expected = form.values().of(Attribute.EXPECTED).to();}
<div class="fields card" data-set="expected">
  <label>${form.label(Attribute.EXPECTED)}<select data-member="every">@template.editor.options(form.choices("editor.expected.never", "day", "week", "month"), expected.path("every").asText())</select></label>
  <label>${texts.get("editor.expected.days")}<input type="number" data-member="days" min="0" max="31" required value="${expected.path("days").asText("1")}"></label>
  <label>${texts.get("editor.expected.time")}<input type="time" data-member="time" required value="${expected.path("time").asText("18:00")}"></label>
  <label>${texts.get("editor.expected.zone")}<select data-member="zone">@if(expected.has("zone"))<option>${expected.path("zone").asText()}</option>@endif</select></label>
</div>
