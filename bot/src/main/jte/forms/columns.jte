@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.form.saved.FormVersion
@import io.landfall.totals.figure.FormColumns
@import io.landfall.contract.message.Message
@import java.util.List
@param Texts texts
@param Person person
@param DatasetContract contract
@param FormVersion form
@param List<FormColumns.Choice> columns
@param List<String> unmatched
@param List<String> offers
!{String address = "/datasets/" + contract.dataset() + "/forms/" + form.form();}
@template.layout(texts = texts, person = person, title = texts.get("forms.columns"), assets = List.of("editor.css", "forms.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "reports", isBelow = true)
  <h1><bdi>${form.title()}</bdi></h1>
  <p>${unmatched.isEmpty() ? texts.get("forms.columns.matched") : texts.said(Message.of("consolidated.unmatched").with("lines", unmatched))}</p>
  <p class="hint">${texts.get("forms.columns.intro")}</p>
  <form id="column-figures" class="panel" data-keep data-send="${address}/columns" data-then="${address}/pages">
    <input type="hidden" name="version" value="${form.number()}">
    @for(FormColumns.Choice column : columns)
      <label><bdi>${column.head()}</bdi>
        <input type="text" name="column-${column.index()}" value="${column.figure()}" list="offers" maxlength="1000" autocomplete="off" spellcheck="false"
            placeholder="${column.hasFormulas() ? texts.get("forms.columns.own") : texts.get("forms.columns.empty")}"></label>
    @endfor
    <datalist id="offers">
      @for(String offer : offers)<option value="${offer}"></option>@endfor
    </datalist>
    <button class="main">${texts.get("forms.columns.confirm")}</button>
  </form>
`)
