@import io.landfall.bot.contracts.RuleWords
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.dataset.DatasetContract
@param Texts texts
@param DatasetContract contract
@param String rename = ""
<div class="wide" tabindex="0" role="region" aria-label="${texts.get("columns")}">
  <table>
    <thead><tr><th scope="col">${texts.get("column")}</th><th scope="col">${texts.get("type")}</th><th scope="col">${texts.get("rules")}</th></tr></thead>
    <tbody>
      @for(Column column : contract.columns())
        <tr>
          <td>@if(rename.isEmpty())${column.name()}@else<form data-send="${rename}">
              <input type="hidden" name="column" value="${column.name()}">
              <input name="name" value="${column.name()}" required pattern="[a-z][a-z0-9_]{0,63}" maxlength="64" autocomplete="off"
                title="${texts.get("column.name")}" aria-label="${texts.get("column")}" data-submit></form>@endif@if(RuleWords.header(column).isPresent())<small><bdi>${RuleWords.header(column).get()}</bdi></small>@endif</td>
          <td>${RuleWords.type(column, texts)}@if(column.unit().isPresent()), ${column.unit().get()}@endif</td>
          <td>${String.join("; ", RuleWords.rules(column, contract, texts))}</td>
        </tr>
      @endfor
    </tbody>
  </table>
</div>
@if(!RuleWords.rules(contract.fileRules(), texts).isEmpty())
  <p>${String.join("; ", RuleWords.rules(contract.fileRules(), texts))}</p>
@endif
