@import io.landfall.bot.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.dataset.OverviewColumns
@import io.landfall.contract.edit.Attribute
@import io.landfall.contract.edit.Edit
@import java.util.List
@param Texts texts
@param EditorForm form
!{var value = form.values().of(Attribute.FIXED_FORM).to(); List<String> by = Edit.of("", Attribute.FIXED_FORM, value.path("by")).texts();}
<details class="column" id="fixed-form" data-set="fixed-form"><summary>${form.label(Attribute.FIXED_FORM)}: <b><bdi>${form.titles(by)}</bdi></b></summary>
  <p class="hint">${texts.get("overview.form.hint")}</p>
  <p class="switches">
    @for(Column column : OverviewColumns.categories(form.columns()))
      <label><input type="checkbox" value="${column.name()}" checked="${by.contains(column.name())}"><bdi>${column.title()}</bdi></label>
    @endfor
  </p>
  <div class="fields">
    @for(String list : List.of("lines", "last", "unsummed"))
      <label>${texts.get("overview.form." + list)}<textarea data-member="${list}" placeholder="${texts.get("editor.lines")}">${String.join("\n", Edit.of("", Attribute.FIXED_FORM, value.path(list)).texts())}</textarea></label>
    @endfor
  </div>
</details>
