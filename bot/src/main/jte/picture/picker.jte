@import io.landfall.bot.page.picture.ChartOptions
@import io.landfall.bot.text.Texts
@import java.util.List
@import java.util.Map
@param Texts texts
@param String name
@param String title
@param List<Map.Entry<String, String>> choices
@param List<String> ticked = java.util.List.of()
@param gg.jte.Content content = null
<details class="picker panel" id="picture-${name}" data-max="${ChartOptions.MAX_PICKED}" open="${content == null && choices.size() <= ChartOptions.MAX_PICKED}">
  <summary><bdi>${title}</bdi> <small><span class="picked">${ticked.size()}</span> / ${texts.number(choices.size())}</small></summary>
  @if(choices.size() > ChartOptions.MAX_PICKED)
    <p><input type="text" class="find" placeholder="${texts.get("picture.find")}" aria-label="${texts.get("picture.find")}" autocomplete="off">
      <small>${texts.get("picture.too-many", ChartOptions.MAX_PICKED)}
        ${choices.size() == ChartOptions.MAX_VALUES ? texts.get("picture.first-values", choices.size()) : ""}</small></p>
  @endif
  <div class="boxes">
    @for(Map.Entry<String, String> choice : choices)
      <label><input type="checkbox" name="${name}" value="${choice.getKey()}" data-value="${choice.getKey()}" checked="${ticked.contains(choice.getKey())}"><bdi>${choice.getValue()}</bdi></label>
    @endfor
  </div>
  ${content}
</details>
