@import io.landfall.contract.internal.total.TotalRules
@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.dataset.OverviewColumns
@import io.landfall.contract.edit.Attribute
@import io.landfall.contract.edit.Edit
@import io.landfall.contract.internal.summary.FixedForm
@import io.landfall.contract.internal.summary.FormFormula
@import java.util.List
@import java.util.TreeSet
@import java.util.stream.Collectors
@param Texts texts
@param EditorForm form
@param boolean isOpen = false
!{var value = form.values().of(Attribute.FIXED_FORM).to(); List<String> by = Edit.of("", Attribute.FIXED_FORM, value.path("by")).texts();}
<details class="column" id="fixed-form" data-set="fixed-form" open="${isOpen}"><summary>${form.label(Attribute.FIXED_FORM)}: <b><bdi>${form.titles(by)}</bdi></b></summary>
  <p class="hint">${texts.get("overview.form.hint")}</p>
  <p class="switches">
    @for(Column column : OverviewColumns.categories(form.columns()))
      <label><input type="checkbox" value="${column.name()}" checked="${by.contains(column.name())}"><bdi>${column.title()}</bdi></label>
    @endfor
  </p>
  <div class="fields">
    <label>${texts.get("overview.form.lines")}<textarea data-member="lines" placeholder="${texts.get("editor.lines")}">${String.join("\n", Edit.of("", Attribute.FIXED_FORM, value.path("lines")).texts())}</textarea></label>
    !{int usual = value.path("months").asInt(1);}
    <label>${texts.get("overview.form.months")}<select data-member="months">
      @for(int months : new TreeSet<>(List.of(0, 1, 3, 6, 12, usual)))
        <option value="${months}" selected="${months == usual}">${months == 0 ? "< 1" : String.valueOf(months)}</option>
      @endfor
    </select></label>
  </div>
  @for(FixedForm declared : form.values().contract().overview().summaries().form().stream().toList())
    !{String headline = declared.headlineLine().orElse("");}
    <div class="fields">
      <label>${texts.get("overview.form.headline.line")}<select data-member="headlineLine">
        <option value="">${texts.get("overview.form.headline.default")}</option>
        @for(String line : declared.named())
          @if(!declared.neverAdds(line))<option value="${line}" selected="${line.equals(headline)}">${line}</option>@endif
        @endfor
      </select></label>
      <label>${texts.get("overview.form.headline.column")}<select data-member="headlineColumn">
        <option value="">${texts.get("overview.form.headline.default")}</option>
        @for(var measure : TotalRules.of(form.values().contract()).measures())
          <option value="${measure.column()}" selected="${measure.column().equals(declared.headline().column())}">${form.values().contract().titleOf(measure.column())}</option>
        @endfor
      </select></label>
    </div>
    <p class="hint">${texts.get("overview.form.rules")}</p>
    <div class="fields">
      @for(String line : declared.named())
        <label><span><bdi>${line}</bdi>@if(declared.assumed().hasLine(line) && declared.ruleOf(line).equals("sum")) <b>${texts.get("overview.form.assumed.line")}</b>@endif</span><select data-line="${line}">
          @for(String rule : List.of("sum", "first", "last", "averaged", "unsummed"))
            <option value="${rule}" selected="${rule.equals(declared.ruleOf(line))}">${texts.get("overview.form." + rule)}</option>
          @endfor
        </select></label>
      @endfor
    </div>
    @if(value.has("assumed"))
      <div class="fields">
        <label class="whole-row">${texts.get("overview.form.assumed")}<select data-member="assumed">
          <option value="${value.path("assumed").toString()}">${texts.get("overview.form.assumed.open")}</option>
          <option value="">${texts.get("overview.form.assumed.confirmed")}</option>
        </select></label>
      </div>
    @endif
    !{var titles = form.columns().stream().collect(Collectors.toMap(Column::name, Column::title));}
    <p class="hint">${texts.get("overview.form.formulas.hint")}</p>
    <div class="fields">
      <label class="whole-row">${texts.get("overview.form.formulas")}<textarea data-member="formulas" rows="8" spellcheck="false">${declared.formulas().stream().map(text -> FormFormula.renamed(text, titles)).collect(Collectors.joining("\n"))}</textarea></label>
    </div>
  @endfor
</details>
