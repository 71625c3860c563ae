@import io.landfall.bot.text.Texts
@import java.util.Map
@param Texts texts
@param String name
@param Map<String, String> choices
<div class="fields"><label class="whole">${texts.get("formulas.search")}<input type="search"></label></div>
<p class="actions">
  <button type="button" data-tick="true">${texts.get("formulas.tick")}</button>
  <button type="button" data-tick="false">${texts.get("formulas.untick")}</button>
  <output class="hint" data-text="${texts.get("formulas.found")}"></output>
</p>
<div class="switches ticks">
  @for(var channel : choices.entrySet())
    <label><input type="checkbox" name="${name}" value="${channel.getKey()}"><bdi>${channel.getValue()}</bdi></label>
  @endfor
</div>
