@import com.fasterxml.jackson.databind.JsonNode
@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@param Texts texts
@param EditorForm form
@param JsonNode sender
<details class="column" data-sender="${sender.toString()}" open="${sender.isEmpty()}">
  <summary><b><bdi>${sender.path("name").asText(texts.get("editor.sender.new"))}</bdi></b></summary>
  <div class="fields">
    <label>${texts.get("editor.sender.name")}<input type="text" data-member="name" value="${sender.path("name").asText()}" required maxlength="60"></label>
    <label>${texts.get("editor.sender.files")}<input type="text" data-member="files"></label>
    <label>${texts.get("editor.sender.column")}<select data-member="column">@template.editor.options(form.columnsOf(".*"), sender.path("column").asText())</select></label>
    <label>${texts.get("editor.sender.test")}<select data-member="test">
      <option value="startsWith">${texts.get("editor.sender.starts")}</option>
      <option value="equalTo" selected="${sender.has("equalTo")}">${texts.get("editor.sender.equals")}</option>
    </select></label>
    <label>${texts.get("editor.sender.text")}<input type="text" data-member="text" value="${sender.path("startsWith").asText(sender.path("equalTo").asText())}"></label>
    <label>${texts.get("editor.sender.from")}<input type="month" data-member="from" value="${sender.path("from").asText()}" placeholder="2026-12"></label>
    <label>${texts.get("editor.sender.until")}<input type="month" data-member="until" value="${sender.path("until").asText()}" placeholder="2026-12"></label>
    <label>${texts.get("editor.sender.merge")}<select data-member="mergeInto">
      <option value=""></option>
      @for(String other : form.values().contract().senders().names())
        @if(!other.equals(sender.path("name").asText()))<option value="${other}">${other}</option>@endif
      @endfor
    </select></label>
  </div>
  @if(sender.has("spellings"))
    <p class="hint"><bdi>${texts.get("editor.sender.spellings", String.join("; ", sender.path("spellings").valueStream().map(JsonNode::asText).toList()))}</bdi></p>
  @endif
  <p class="switches">
    <label><input type="checkbox" data-member="expected" checked="${sender.path("expected").asBoolean(true)}">${texts.get("editor.sender.expected")}</label>
    <button type="button" class="danger" data-remove>${texts.get("editor.remove")}</button>
  </p>
</details>
