@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@import io.landfall.contract.internal.preset.SeriesDefaults
@import io.landfall.contract.internal.series.SeriesRules
@import io.landfall.contract.internal.series.SeriesWords
@param Texts texts
@param EditorForm form
!{var contract = form.values().contract(); var series = form.values().of(Attribute.SERIES).to();}
<div class="card" data-set="series" data-proposed="${EditorForm.word(SeriesDefaults.kind(contract))}" data-date-column="${SeriesDefaults.dateColumn(contract)}">
  <div class="fields">
    <label>${form.label(Attribute.SERIES)}<select data-member="kind">
      @if(contract.series().isEmpty())<option value="">${texts.get("editor.series.older")}</option>@endif
      @template.editor.options(form.named(SeriesRules.Kind.values(), SeriesWords::of), series.path("kind").asText(series.asText()))
    </select></label>
    <label>${texts.get("editor.series.date")}<select data-member="date">@template.editor.options(form.named(SeriesRules.DateSource.values(), SeriesWords::of), series.path("date").asText("modified"))</select></label>
    <label>${texts.get("editor.series.scope")}<select data-member="keyScope">@template.editor.options(form.named(SeriesRules.KeyScope.values(), SeriesWords::of), contract.series().map(rules -> EditorForm.word(rules.keyScope())).orElse("dataset"))</select></label>
  </div>
  <p class="hint" data-about="">${texts.get("editor.series.older.hint")}</p>
  <p class="hint" data-about="additions">${texts.get("editor.series.additions")}</p>
  <p class="hint" data-about="overlapping">${texts.get("editor.series.overlapping")}</p>
  <p class="hint" data-about="cumulative">${texts.get("editor.series.cumulative")}</p>
  <p class="hint" data-about="snapshots">${texts.get("editor.series.snapshots")}</p>
  <p class="switches">
    <label><input type="checkbox" data-member="complete" checked="${series.path("complete").asBoolean()}">${texts.get("editor.series.complete")}</label>
    <label><input type="checkbox" data-member="dateColumn" checked="${series.has("dateColumn")}">${texts.get("editor.series.column")}</label>
  </p>
</div>
