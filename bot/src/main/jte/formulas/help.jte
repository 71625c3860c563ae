@import io.landfall.bot.page.formula.Vocabulary
@import io.landfall.bot.text.Texts
@param Texts texts
@param Vocabulary vocabulary
@param String syntax = "formulas.syntax"
<p class="hint">${texts.get("formulas.typing")}</p>
<details>
  <summary>${texts.get("formulas.functions")}</summary>
  <p class="hint">${texts.get(syntax)}</p>
  <dl>@for(Vocabulary.Term term : vocabulary.functions())<dt><code>${term.label()}</code></dt><dd>${term.about()}</dd>@endfor</dl>
</details>
