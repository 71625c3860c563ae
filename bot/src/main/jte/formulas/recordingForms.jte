@import io.landfall.contract.internal.formula.ParameterRule
@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.page.formula.ShownItems
@import io.landfall.bot.page.formula.Vocabulary
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.formula.Spikes
@import io.landfall.contract.internal.recording.Recording
@param Texts texts
@param ShownItems items
@param Vocabulary vocabulary
@template.formulas.dialog(texts = texts, name = "time", kind = "time", hasPreview = false, content = @`
  @template.editor.recording(texts, new EditorForm(items.values(), texts))
`)
@template.formulas.dialog(texts = texts, name = "spikes", kind = "spikes", hasPreview = true, content = @`
  <div class="fields">
    @template.formulas.channel(texts, items.channels(false))
    @template.formulas.further(texts, items.channels(false))
    @template.formulas.field(texts, "jump", true)
    <label>${texts.get("formulas.field.rows")}<input type="text" inputmode="numeric" name="rows" value="${Spikes.DEFAULT_ROWS}" required></label>
  </div>
  <p class="hint">${texts.get("formulas.hint.spikes")}</p>
`)
@template.formulas.dialog(texts = texts, name = "phases", kind = "phases", hasPreview = true, content = @`
  <p class="hint">${texts.get("formulas.hint.phases")}</p>
  <ol class="phase-lines"></ol>
  <template>
    <li class="fields">
      <input type="hidden" name="was">
      @template.formulas.field(texts, "phase", false)
      @template.formulas.formula(texts, "when", "phase")
      <span>
        <button type="button" class="quiet" data-line="up" aria-label="${texts.get("formulas.up")}">↑</button>
        <button type="button" class="quiet" data-line="remove" aria-label="${texts.get("editor.remove")}">×</button>
      </span>
    </li>
  </template>
  <p><button type="button" data-line="add">${texts.get("formulas.add.phase")}</button></p>
  <div class="fields">
    @template.formulas.field(texts, "seconds", false)
    <label>${texts.get("formulas.field.title")}<input type="text" name="title" value="${texts.get("formulas.field.phase")}" required maxlength="200"></label>
  </div>
  @template.formulas.help(texts, vocabulary)
`)
@template.formulas.dialog(texts = texts, name = "limit", kind = "limit", hasPreview = true, content = @`
  <p class="hint">${texts.get("formulas.about.limit")}</p>
  <div class="fields">
    @template.formulas.channel(texts, items.channels(true))
    @template.formulas.further(texts, items.channels(true))
    @template.formulas.field(texts, "atLeast", false)
    @template.formulas.field(texts, "atMost", false)
    @template.formulas.field(texts, "seconds", false)
    @if(items.phaseNames().isEmpty() && Recording.of(items.contract()).flatMap(Recording::phase).isPresent())
      <label>${texts.get("formulas.field.phase")}<input type="text" name="phase" maxlength="200" placeholder="${texts.get("formulas.any-phase")}"></label>
    @else
      <label>${texts.get("formulas.field.phase")}<select name="phase">
        <option value="">${texts.get("formulas.any-phase")}</option>
        @for(String phase : items.phaseNames())<option value="${phase}">${phase}</option>@endfor
      </select></label>
    @endif
    @template.formulas.field(texts, "gap", false)
  </div>
  <p class="hint">${texts.get("formulas.hint.limit")} ${texts.get("formulas.hint.bound")} ${texts.get("formulas.hint.gap")}</p>
`)
@template.formulas.dialog(texts = texts, name = "bounds", kind = "bounds", hasPreview = true, content = @`
  <p class="message warning">${texts.get("formulas.about.bounds")}</p>
  <div class="fields">
    @template.formulas.channel(texts, items.channels(false))
    @template.formulas.field(texts, "atLeast", false)
    @template.formulas.field(texts, "atMost", false)
  </div>
`)
@template.formulas.dialog(texts = texts, name = "parameter", kind = "parameter", hasPreview = false, content = @`
  <div class="fields">
    <label>${texts.get("formulas.field.parameter")}<input type="text" name="parameter" list="parameter-names" required maxlength="200"></label>
    <datalist id="parameter-names">@for(String name : items.parameterNames())<option value="${name}"></option>@endfor</datalist>
    <label>${texts.get("formulas.field.need")}<select name="need">
      @for(ParameterRule.Need need : ParameterRule.Need.values())<option value="${need.word()}">${texts.said(need.inWords())}</option>@endfor
    </select></label>
    @template.formulas.field(texts, "atLeast", false)
    @template.formulas.field(texts, "atMost", false)
  </div>
  <p class="hint">${texts.get("formulas.hint.parameter")}</p>
`)
@template.formulas.dialog(texts = texts, name = "channels", kind = "channels", hasPreview = false, content = @`
  @template.formulas.ticks(texts, "channel", items.tickedFirst())
`)
