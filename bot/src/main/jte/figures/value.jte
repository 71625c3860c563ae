@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.formula.Value
@param Texts texts
@param Value value
@if(value instanceof Value.Missing missing && !value.equals(Value.NONE))
  <td><small><bdi>${texts.said(missing.why())}</bdi></small></td>
@else
  <td class="number"><bdi>${Value.inWords(value, texts.language())}</bdi></td>
@endif
