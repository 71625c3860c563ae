@import io.landfall.bot.page.formula.ShownItems
@import io.landfall.bot.page.formula.Vocabulary
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param ShownItems items
@param Vocabulary vocabulary
@template.formulas.dialog(texts = texts, name = "lines", kind = "lines", hasPreview = false, content = @`
  <p class="hint">${texts.get("formulas.hint.lines")}</p>
  <dl class="line-kinds">
    @for(String kind : List.of("formula", "phase", "limit"))
      <dt>${texts.get("formulas.line." + kind)}</dt><dd><code>${texts.get("formulas.line." + kind + ".example")}</code></dd>
    @endfor
  </dl>
  <div class="fields">
    <div class="formula">
      <label>${texts.get("formulas.field.lines")}<textarea name="lines" rows="8" required spellcheck="false" autocapitalize="off" autocorrect="off"
          data-phases="${texts.get("formulas.field.phase")}" data-unreadable="${texts.get("formulas.wrong.line")}" data-unknown="${texts.get("formulas.wrong.line-channel")}"
          data-second="${texts.get("formulas.wrong.line-phases")}" data-applied="${texts.get("formulas.lines.applied")}" data-working="${texts.get("formulas.calculating")}"></textarea></label>
    </div>
    <label>${texts.get("formulas.field.phase-seconds")}<input type="text" inputmode="decimal" name="seconds" maxlength="200"></label>
  </div>
  <p class="hint" id="progress" role="status"></p>
  @template.formulas.help(texts, vocabulary)
`)
@template.formulas.dialog(texts = texts, name = "settings", kind = "settings", hasPreview = false, content = @`
  <p class="hint">${texts.get("formulas.hint.settings")}</p>
  <div class="fields">
    <label class="whole">${texts.get("upload.dataset")}<select name="source" required>
      <option value="">${texts.get("proposal.choose")}</option>
      @for(var other : items.others())<option value="${other.dataset()}">${other.title()}</option>@endfor
    </select></label>
  </div>
`)
