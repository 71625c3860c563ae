@import io.landfall.bot.text.Texts
@param Texts texts
@param String dataset
<label class="button senders">${texts.get("forms.own")}<input id="own-form" type="file" accept=".docx,.xlsx" data-form="/datasets/${dataset}/marks" data-wait="${texts.get("forms.checking")}"></label>
