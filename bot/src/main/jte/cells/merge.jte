@import io.landfall.bot.text.Texts
@import io.landfall.drafting.preview.SpellingsRequest
@import java.util.List
@param Texts texts
@param String path
@param List<SpellingsRequest.Value> values
@param boolean isProposed
<form class="spellings" data-key="${values.stream().map(SpellingsRequest.Value::text).toList().hashCode()}" data-send="${path}">
  <input type="hidden" name="fileId" value="${values.get(0).fileId()}">
  <div class="spelling-list">
    @for(SpellingsRequest.Value value : values)
      <label><input class="senders" type="checkbox" name="value" value="${value.text()}" checked="${isProposed}">
        <bdi class="spelling">${value.text()}</bdi> <small>${texts.get("cells.rows", value.rows())}@if(value.mixesAlphabets()) · ${texts.get("cells.mixed")}@endif</small></label>
    @endfor
  </div>
  <div class="closing-line senders">
    <label>${texts.get("cells.into")}
      <input type="text" name="by" value="${isProposed ? values.get(0).text() : ""}" maxlength="200" autocomplete="off" required></label>
    <button class="main">${texts.get("cells.merge")}</button>
  </div>
</form>
