@import com.fasterxml.jackson.databind.JsonNode
@import com.fasterxml.jackson.databind.node.JsonNodeFactory
@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@param Texts texts
@param EditorForm form
<div data-set="senders">
  <div class="fields">
    <label>${texts.get("editor.senders.list")}<textarea id="sender-list" rows="5" spellcheck="false"></textarea></label>
    <p class="hint">${texts.get("editor.senders")}</p>
  </div>
  @for(JsonNode sender : form.values().of(Attribute.SENDERS).to())
    @template.editor.sender(texts, form, sender)
  @endfor
  <template>@template.editor.sender(texts, form, JsonNodeFactory.instance.objectNode())</template>
  <button type="button" class="plain" data-add>${texts.get("editor.sender.add")}</button>
</div>
