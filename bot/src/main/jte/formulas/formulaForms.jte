@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.page.formula.ShownItems
@import io.landfall.bot.page.formula.Vocabulary
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@import io.landfall.contract.internal.recording.Units
@import io.landfall.contract.json.Json
@import java.util.List
@param Texts texts
@param ShownItems items
@param Vocabulary vocabulary
!{EditorForm editor = new EditorForm(items.values(), texts);}
@for(String name : List.of("formula", "conversion", "zeroing"))
  @template.formulas.dialog(texts = texts, name = name, kind = "formula", hasPreview = true, content = @`
    <div class="fields">
      @if(!name.equals("formula"))
        @template.formulas.channel(texts, items.channels(true))
        @template.formulas.further(texts, items.channels(true))
      @endif
      @if(name.equals("zeroing"))
        <label>${texts.get("formulas.field.zero")}<select name="zero" data-word="${texts.get("formulas.zeroed")}">
          <option value="">${texts.get("formulas.zero.start")}</option>
          @for(String phase : items.phaseNames())<option value="${phase}">${texts.get("formulas.zero.phase", phase)}</option>@endfor
        </select></label>
        <label>${texts.get("formulas.field.first")}<input type="number" name="first" value="1" min="0" step="any" required></label>
      @elseif(name.equals("conversion"))
        <label>${texts.get("formulas.field.from")}<select name="from" data-units="${Units.TABLE}" data-quantities="${texts.get("formulas.quantities")}"><option value="">${texts.get("proposal.choose")}</option></select></label>
        <label>${texts.get("formulas.field.to")}<select name="to" data-word="${texts.get("formulas.in-unit")}"></select></label>
      @endif
      @template.formulas.field(texts, "title", true)
      @template.formulas.field(texts, "unit", false)
      @template.formulas.formula(texts, "formula", items.isRecording() ? "channel" : "column")
      <label class="whole">${editor.label(Attribute.TYPE)}<select name="type">
        <option value="">${texts.get("formulas.inferred")}</option>
        @template.editor.options(editor.types(""), "")
      </select></label>
    </div>
    @template.formulas.help(texts, vocabulary)
  `)
@endfor
@for(String name : List.of("rule", "list"))
  @template.formulas.dialog(texts = texts, name = name, kind = "rule", hasPreview = true, content = @`
    @if(name.equals("list"))<p class="hint">${texts.get("formulas.about.list")}</p>@endif
    <div class="fields">
      @if(name.equals("list"))
        <label>${texts.get("formulas.field.column")}<select name="column" required>
          <option value="">${texts.get("proposal.choose")}</option>
          @for(Vocabulary.Term term : vocabulary.columns())<option value="${term.text()}">${term.label()}</option>@endfor
        </select></label>
        <label>${texts.get("formulas.field.list")}<select name="list" required>
          <option value="">${texts.get("proposal.choose")}</option>
          @for(Vocabulary.OtherDataset other : vocabulary.lists())
            <optgroup label="${other.title()}">
              @for(Vocabulary.Term term : other.columns())<option value="${term.text()}">${term.label()}</option>@endfor
            </optgroup>
          @endfor
        </select></label>
      @endif
      @template.formulas.formula(texts, "formula", items.isRecording() ? "readings" : "rule")
      <label class="whole">${texts.get("formulas.field.broken")}<select name="broken">
        <option value="reject">${texts.get("formulas.reject")}</option>
        <option value="warn">${texts.get("formulas.warn")}</option>
      </select></label>
      <div class="whole">@template.formulas.field(texts, "name", false)</div>
    </div>
    @template.formulas.help(texts, vocabulary)
  `)
@endfor
@template.formulas.dialog(texts = texts, name = "figure", kind = "figure", hasPreview = true, content = @`
  !{Vocabulary own = Vocabulary.ofFigures(items.contract(), items.others(), texts);}
  <div class="fields" data-vocabulary="${Json.text(own)}">
    <div class="whole">@template.formulas.field(texts, "figure", true)</div>
    @template.formulas.formula(texts, "formula", items.isRecording() ? "run" : "figure")
  </div>
  @template.formulas.help(texts, own, "formulas.syntax.figure")
`)
@template.formulas.dialog(texts = texts, name = "figure-limit", kind = "limit", hasPreview = true, content = @`
  !{Vocabulary own = Vocabulary.ofFigures(items.contract(), List.of(), texts);}
  <p class="hint">${texts.get("formulas.about.figure-limit")}</p>
  <div class="fields" data-vocabulary="${Json.text(own)}">
    @template.formulas.formula(texts, "formula", "run")
    @template.formulas.field(texts, "atLeast", false)
    @template.formulas.field(texts, "atMost", false)
    @template.formulas.field(texts, "gap", false)
  </div>
  <p class="hint">${texts.get("formulas.hint.bound")} ${texts.get("formulas.hint.gap")}</p>
  @template.formulas.help(texts, own, "formulas.syntax.figure")
`)
