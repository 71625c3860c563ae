@import io.landfall.bot.page.formula.ItemKind
@import io.landfall.bot.page.formula.ShownItems
@import io.landfall.bot.text.Texts
@import io.landfall.contract.json.Json
@import java.util.List
@param Texts texts
@param ShownItems items
@param ItemKind kind
@param List<String> forms
<section id="${kind.word()}">
  <h2>${texts.get("formulas.section." + kind.word())}</h2>
  <p class="hint">${texts.get("formulas.about." + kind.word())}</p>
  <ul>
    @for(ShownItems.Item item : items.of(kind))
      !{String id = kind.word() + "-" + item.key();}
      <li data-key="${item.key()}" data-fields="${Json.text(item.fields())}">
        <div id="item-${id}">
          @if(!item.title().isEmpty())<b><bdi>${item.title()}</bdi></b>@endif
          @if(!item.formula().isEmpty())<code>${texts.formula(item.formula())}</code>@endif
          @if(!item.words().isEmpty())<small><bdi>${item.words()}</bdi></small>@endif
        </div>
        <button id="change-${id}" data-open="${items.formOf(kind, item)}" aria-describedby="item-${id}">${texts.get("formulas.change")}</button>
        @if(kind != ItemKind.TIME && kind != ItemKind.CHANNELS)
          <button class="quiet" data-remove="${kind.word()}" aria-describedby="item-${id}">${texts.get("editor.remove")}</button>
        @endif
      </li>
    @endfor
  </ul>
  @if(!forms.isEmpty())
    <p class="actions">
      @for(String form : forms)<button id="add-${form}" data-open="${form}">${texts.get("formulas.add." + form)}</button>@endfor
    </p>
  @endif
</section>
