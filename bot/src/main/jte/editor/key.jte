@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.edit.Attribute
@param Texts texts
@param EditorForm form
<fieldset class="card" data-set="key">
  <legend><b>${form.label(Attribute.KEY)}.</b> ${texts.get("editor.key")}</legend>
  <p class="switches">
    @for(Column column : form.columns())
      <label><input type="checkbox" value="${column.name()}" checked="${form.values().of(Attribute.KEY).texts().contains(column.name())}"><bdi>${column.title()}</bdi></label>
    @endfor
  </p>
</fieldset>
