@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.ContractKey.Field
@import io.landfall.contract.edit.Attribute
@param Texts texts
@param EditorForm form
@param String column
@param boolean isHidden
<%-- The fields that ContractKeys declares for a column, or for the dataset if its name is empty. --%>
@for(Attribute key : form.declared(column))
  !{Field field = key.key().orElseThrow().field();}
  @if(field == Field.LINES)
    <label hidden="${isHidden}">${form.label(key)}<textarea data-set="${key.word()}" placeholder="${texts.get("editor.lines")}">${form.lines(column, key)}</textarea></label>
  @elseif(field == Field.CHOICE)
    <label hidden="${isHidden}">${form.label(key)}<select data-set="${key.word()}">@template.editor.options(form.choices(key), form.text(column, key))</select></label>
  @elseif(field == Field.SWITCH)
    <p class="switches" hidden="${isHidden}"><label><input type="checkbox" data-set="${key.word()}" checked="${!form.values().of(column, key).isUnset()}">${form.label(key)}</label></p>
  @elseif(field == Field.NUMBER)
    <label hidden="${isHidden}">${form.label(key)}<input type="number" step="any" data-set="${key.word()}" value="${form.text(column, key)}"></label>
  @elseif(field == Field.TEXT)
    <label hidden="${isHidden}">${form.label(key)}<input type="text" data-set="${key.word()}" value="${form.text(column, key)}"></label>
  @endif
@endfor
