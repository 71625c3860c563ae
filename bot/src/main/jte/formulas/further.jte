@import io.landfall.bot.text.Texts
@import java.util.Map
@param Texts texts
@param Map<String, String> choices
<details class="further whole">
  <summary>${texts.get("formulas.further")}</summary>
  <p class="hint">${texts.get("formulas.hint.further")}</p>
  @template.formulas.ticks(texts, "also", choices)
</details>
