@import io.landfall.bot.page.contracts.RuleWords
@import io.landfall.bot.page.formula.ShownItems
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.edit.Attributes
@param Texts texts
@param Attributes values
!{DatasetContract contract = values.contract(); ShownItems items = new ShownItems(values, texts);}
<div class="wide" tabindex="0" role="region" aria-label="${texts.get("columns")}">
  <table class="columns">
    <thead><tr><th scope="col">${texts.get("column")}</th><th scope="col">${texts.get("type")}</th><th scope="col">${texts.get("rules")}</th></tr></thead>
    <tbody>
      @for(Column column : contract.columns())
        <tr>
          <td><bdi>${column.title()}</bdi><small><bdi>${RuleWords.headers(column, contract)}</bdi></small></td>
          <td>${RuleWords.type(column, texts)}@if(column.unit().isPresent()), ${column.unit().get()}@endif</td>
          <td>${String.join("; ", RuleWords.rules(column, contract, texts))}</td>
        </tr>
      @endfor
    </tbody>
  </table>
</div>
<ul class="settings">
  @for(String rule : RuleWords.rules(contract, texts))<li>${rule}</li>@endfor
  @for(String setting : RuleWords.settings(values, texts))<li>${setting}</li>@endfor
</ul>
@template.formulas.words(texts, items)
<p class="actions senders"><a class="button" href="/datasets/${contract.dataset()}/edit">${texts.get("editor.open")}</a>
  <a class="button" id="open-formulas" href="/datasets/${contract.dataset()}/formulas">${items.pageTitle()}</a>
  @if(contract.series().isEmpty() && contract.arrival().source().isEmpty())
    <a class="button" id="adopt-series" href="/datasets/${contract.dataset()}/edit?series=true">${texts.get("editor.series.adopt")}</a>
  @endif
</p>
