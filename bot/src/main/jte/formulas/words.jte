@import io.landfall.bot.page.formula.ItemKind
@import io.landfall.bot.page.formula.ShownItems
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param ShownItems items
@for(ItemKind kind : List.of(ItemKind.RULE, ItemKind.LIMIT))
  @if(!items.of(kind).isEmpty())
    <h2>${texts.get("formulas.section." + kind.word())}</h2>
    <ul class="in-words">
      @for(ShownItems.Item item : items.of(kind))
        <li><bdi>${item.title()}</bdi> <code>${texts.rule(item.formula())}</code> <small>${item.words()}</small></li>
      @endfor
    </ul>
  @endif
@endfor
