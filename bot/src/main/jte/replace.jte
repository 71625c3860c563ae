@import io.landfall.bot.file.FileView
@param FileView file
@param String other
@param String label
<form class="senders" data-send="/files/${file.file().key()}/replace" data-then="/?dataset=${file.file().dataset()}">
  <button name="other" value="${other}">${label}</button>
</form>
