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
@param List<String> notes
<div id="items" data-changes="${changes}" data-vocabulary="${Json.text(vocabulary)}">
  <p class="actions whole">
    @if(items.isRecording())<button id="add-lines" data-open="lines">${texts.get("formulas.form.lines")}</button>@endif
    @if(!items.others().isEmpty())<button id="add-settings" data-open="settings">${texts.get("formulas.form.settings")}</button>@endif
  </p>
  @if(!notes.isEmpty())
    <div id="taken" class="message whole${notes.size() > 1 ? " warning" : ""}" role="status">
      @for(String note : notes)<p><bdi>${note}</bdi></p>@endfor
      <p>${texts.get("formulas.taken.forms")}</p>
    </div>
  @endif
  @template.formulas.section(texts, items, ItemKind.FORMULA, items.isRecording() ? List.of("formula", "conversion", "zeroing") : List.of("formula", "conversion"))
  @template.formulas.section(texts, items, ItemKind.RULE, List.of("rule", "list"))
  @for(ItemKind kind : List.of(ItemKind.SPIKES, ItemKind.PHASES, ItemKind.LIMIT, ItemKind.BOUNDS, ItemKind.PARAMETER))
    !{boolean isUsed = !items.of(kind).isEmpty();}
    @if(items.isRecording() || (isUsed && kind != ItemKind.BOUNDS))
      @template.formulas.section(texts, items, kind, kind.equals(ItemKind.PHASES) && isUsed ? List.of() : kind.forms())
    @endif
  @endfor
  @template.formulas.section(texts, items, ItemKind.FIGURE, List.of("figure"))
  @if(items.isRecording())@template.formulas.section(texts, items, ItemKind.CHANNELS, List.of())@endif
  @template.formulas.section(texts, items, ItemKind.TIME, List.of())
  @template.formulas.bulkForms(texts, items, vocabulary)
  @template.formulas.formulaForms(texts, items, vocabulary)
  @template.formulas.recordingForms(texts, items, vocabulary)
</div>
