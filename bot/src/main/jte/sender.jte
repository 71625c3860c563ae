@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param FileView file
@param List<String> names
<form class="remedies senders" data-send="/files/${file.file().key()}/attribute">
  <select name="sender" aria-label="${texts.get("overview.sender")}" required>
    <option value="">${texts.get("overview.choose")}</option>
    @for(String name : names)<option value="${name}" selected="${name.equals(file.sender())}">${name}</option>@endfor
  </select>
  <button>${texts.get("overview.attribute")}</button>
</form>
