@import io.landfall.bot.page.formula.ItemKind
@import io.landfall.bot.page.formula.ShownItems
@import io.landfall.bot.page.formula.Vocabulary
@import io.landfall.bot.text.Texts
@import io.landfall.contract.json.Json
@import java.util.List
@param Texts texts
@param ShownItems items
@param Vocabulary vocabulary
@param String changes
<div id="items" data-changes="${changes}" data-vocabulary="${Json.text(vocabulary)}">
  @template.formulas.section(texts, items, ItemKind.FORMULA, List.of("formula", "conversion"))
  @template.formulas.section(texts, items, ItemKind.RULE, List.of("rule", "list"))
  @for(ItemKind kind : List.of(ItemKind.SPIKES, ItemKind.PHASES, ItemKind.LIMIT, ItemKind.BOUNDS))
    !{boolean isUsed = !items.of(kind).isEmpty();}
    @if(items.isRecording() || (isUsed && kind != ItemKind.BOUNDS))
      @template.formulas.section(texts, items, kind, kind.equals(ItemKind.PHASES) && isUsed ? List.of() : kind.forms())
    @endif
  @endfor
  @template.formulas.section(texts, items, ItemKind.FIGURE, List.of("figure"))
  @if(items.isRecording())@template.formulas.section(texts, items, ItemKind.CHANNELS, List.of())@endif
  @template.formulas.section(texts, items, ItemKind.TIME, List.of())
  @template.formulas.formulaForms(texts, items, vocabulary)
  @template.formulas.recordingForms(texts, items, vocabulary)
</div>
