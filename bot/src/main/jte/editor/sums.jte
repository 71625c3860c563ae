@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.edit.Attribute
@import java.util.List
@param Texts texts
@param EditorForm form
<fieldset class="card" data-set="sums">
  <legend><b>${form.label(Attribute.SUMS)}.</b> ${texts.get("editor.sums")}</legend>
  <p class="switches">
    @for(Column column : form.columns())
      <label hidden="${!form.isNumber(column)}"><input type="checkbox" value="${column.name()}" checked="${form.values().contract().overview().sums().contains(column.name())}"><bdi>${column.title()}</bdi></label>
    @endfor
  </p>
</fieldset>
!{var overview = form.values().contract().overview();}
@for(Attribute balance : List.of(Attribute.FIRST, Attribute.LAST, Attribute.AVERAGED))
  @if(!form.values().of(balance).isUnset() || (overview.summaries().form().isPresent() && overview.time().isPresent()))
    <fieldset class="card" data-set="${balance.word()}">
      <legend><b>${form.label(balance)}.</b> ${texts.get("overview.form.columns." + balance.word())}</legend>
      <p class="switches">
        @for(Column column : form.columns())
          <label hidden="${!form.isNumber(column)}"><input type="checkbox" value="${column.name()}" checked="${form.values().of(balance).texts().contains(column.name())}"><bdi>${column.title()}</bdi></label>
        @endfor
      </p>
    </fieldset>
  @endif
@endfor
