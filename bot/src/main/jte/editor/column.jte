@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@import io.landfall.contract.edit.EditWords
@import java.util.List
@param Texts texts
@param EditorForm form
@param String name
!{boolean isNew = name.equals("+"); var contract = form.values().contract(); List<String> formulas = contract.evaluation().textsOf(name);}
!{boolean isComputed = contract.evaluation().computed().contains(name);}
<details class="column" data-column="${name}" open="${isNew}">
  <summary><b><bdi>${isNew ? texts.get("editor.column.new") : form.text(name, Attribute.TITLE)}</bdi></b> <small></small></summary>
  <div class="fields">
    <label hidden="${isComputed}">${form.label(Attribute.HEADER)}<input type="text" data-set="header" value="${form.text(name, Attribute.HEADER)}" required maxlength="200"></label>
    <label>${form.label(Attribute.TITLE)}<input type="text" data-set="title" value="${form.text(name, Attribute.TITLE)}" maxlength="200"></label>
    <label>${form.label(Attribute.TYPE)}<select data-set="type">@template.editor.options(form.types(name), form.text(name, Attribute.TYPE))</select></label>
    @if(!isComputed)
      @for(Attribute limit : List.of(Attribute.MINIMUM, Attribute.MAXIMUM))
        <label data-for="integer|decimal|number|date|time">${form.label(limit)}<input type="text" data-set="${limit.word()}" value="${form.text(name, limit)}"></label>
      @endfor
      <label data-for="date|time">${form.label(Attribute.FORMAT)}<input type="text" data-set="format" value="${form.text(name, Attribute.FORMAT)}" maxlength="200"></label>
      <label data-for="timestamp">${form.label(Attribute.ZONE)}<input type="text" data-set="zone" value="${form.text(name, Attribute.ZONE)}" maxlength="60"></label>
      <label data-for="string|integer">${form.label(Attribute.ALLOWED)}<textarea data-set="allowed" placeholder="${texts.get("editor.lines")}">${form.lines(name, Attribute.ALLOWED)}</textarea></label>
    @endif
    @template.editor.keys(texts, form, name, isComputed)
  </div>
  @if(isComputed)
    <p><code>${String.join("; ", formulas)}</code> <a href="/datasets/${contract.dataset()}/formulas">${texts.get("formulas.change")}</a></p>
  @elseif(form.isRecording())
    <p class="hint" data-for="integer|decimal|number">${texts.get("formulas.rejects-row")} <a href="/datasets/${contract.dataset()}/formulas#limit">${texts.get("formulas.keeps-row")}</a></p>
  @endif
  @if(!form.values().of(name, Attribute.REPLACEMENTS).isUnset())
    <p class="switches" data-set="replacements">${form.label(Attribute.REPLACEMENTS)}:
      @for(var item : form.values().of(name, Attribute.REPLACEMENTS).to())
        <label><input type="checkbox" value="${item.toString()}" checked><bdi>${texts.said(EditWords.replacement(item))}</bdi></label>
      @endfor
    </p>
  @endif
  <p class="switches">
    <label hidden="${isComputed}"><input type="checkbox" data-set="required" checked="${!form.values().of(name, Attribute.REQUIRED).isUnset()}">${form.label(Attribute.REQUIRED)}</label>
    @if(isNew || !form.values().of(name, Attribute.FROM_SENDER).isUnset())
      <label data-for="string"><input type="checkbox" data-set="from-sender" checked="${!isNew}">${form.label(Attribute.FROM_SENDER)}</label>
    @endif
    @if(!form.values().of(name, Attribute.SIGN).isUnset())
      <label><input type="checkbox" data-set="sign" checked>${form.label(Attribute.SIGN)}: ${texts.said(EditWords.value(form.values().of(name, Attribute.SIGN), form.values()))}</label>
    @endif
    @if(isNew)
      <button type="button" class="danger" data-remove>${texts.get("editor.remove")}</button>
    @else
      <label><input type="checkbox" data-drop>${texts.get("editor.column.drop")}</label>
    @endif
  </p>
</details>
