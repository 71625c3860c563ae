@import io.landfall.bot.text.Texts
@import io.landfall.contract.layout.FileRef
@param Texts texts
@param FileRef file
@param String reason
<p class="senders">${texts.get("sheet.offer." + reason)} <a href="/files/${file.key()}/sheet">${texts.get("sheet.open")}</a></p>
