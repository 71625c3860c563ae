@import com.fasterxml.jackson.databind.JsonNode
@import com.fasterxml.jackson.databind.node.JsonNodeFactory
@import io.landfall.bot.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@param Texts texts
@param EditorForm form
<p class="hint">${texts.get("editor.senders")}</p>
<div data-set="senders">
  @for(JsonNode sender : form.values().of(Attribute.SENDERS).to())
    @template.editor.sender(texts, form, sender)
  @endfor
  <template>@template.editor.sender(texts, form, JsonNodeFactory.instance.objectNode())</template>
  <button type="button" data-add>${texts.get("editor.sender.add")}</button>
</div>
