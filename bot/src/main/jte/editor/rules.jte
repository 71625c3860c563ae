@import com.fasterxml.jackson.databind.JsonNode
@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@param Texts texts
@param EditorForm form
@if(!form.values().of(Attribute.RULES).isUnset())
  <fieldset class="card" id="rules" data-set="rules">
    <legend><b>${form.label(Attribute.RULES)}.</b> ${texts.get("proposal.rules")}</legend>
    <p class="switches">
      @for(JsonNode rule : form.values().of(Attribute.RULES).to())
        <label><input type="checkbox" value="${rule.toString()}" checked><bdi>${texts.rule(rule.path("formula").asText())}</bdi></label>
      @endfor
    </p>
  </fieldset>
@endif
