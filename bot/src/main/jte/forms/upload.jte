@import io.landfall.bot.page.form.ScheduleFields
@import io.landfall.bot.text.Texts
@param Texts texts
@param String dataset
@param boolean hasRuns
<label class="button senders">${texts.get("forms.own")}<input id="own-form" type="file" accept=".docx,.xlsx" data-form="/datasets/${dataset}/marks" data-wait="${texts.get("forms.checking")}"></label>
<select id="own-place" class="senders" aria-label="${texts.get("forms.place")}">
  @for(String place : ScheduleFields.placesOfUpload(hasRuns))<option value="${place}">${texts.get("forms.place." + place)}</option>@endfor
</select>
