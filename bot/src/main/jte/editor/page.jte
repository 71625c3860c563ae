@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.edit.Attribute
@import java.util.List
@param Texts texts
@param Person person
@param EditorForm form
!{DatasetContract contract = form.values().contract();}
@template.layout(texts = texts, person = person, title = texts.get("editor.open"), assets = List.of("editor.js", "editor.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "settings", isBelow = true)
  <h1>${texts.get("editor.open")}</h1>
  <form id="editor" autocomplete="off" data-keep data-address="/datasets/${contract.dataset()}" data-contract="${contract.sha256()}">
    <div class="fields card">
      <label>${texts.get("editor.title")}<input type="text" id="title" data-set="title" value="${contract.title()}" required maxlength="200"></label>
    </div>

    <h2>${texts.get("columns")}</h2>
    <div id="columns">
      @for(Column column : form.columns())
        @template.editor.column(texts, form, column.name())
      @endfor
      <template>@template.editor.column(texts, form, "+")</template>
      <button type="button" data-add>${texts.get("editor.column.add")}</button>
    </div>

    <h2>${texts.get("editor.repeats")}</h2>
    @template.editor.series(texts, form)
    @template.editor.key(texts, form)

    <h2 id="totals">${texts.get("editor.totals")}</h2>
    @template.editor.sums(texts, form)
    @template.editor.fixedForm(texts, form)
    <div class="fields card">
      <label>${form.label(Attribute.CATEGORY)}<select data-set="category">@template.editor.options(form.columnsOf("string|integer"), form.text("", Attribute.CATEGORY))</select></label>
      <label>${form.label(Attribute.REPORT_LANGUAGE)}<select data-set="report-language">@template.editor.options(form.choices("editor.usual-language", "en", "ru"), form.text("", Attribute.REPORT_LANGUAGE))</select></label>
    </div>

    <h2 id="senders">${form.label(Attribute.SENDERS)}</h2>
    @template.editor.senders(texts, form)

    <h2 id="expected">${texts.get("editor.expected")}</h2>
    @template.editor.expected(texts, form)

    <h2>${texts.get("files")}</h2>
    <div class="fields card">
      <label>${form.label(Attribute.UNUSUAL)}<select data-set="unusual">@template.editor.options(form.choices("", "warn", "hold", "ignore"), form.text("", Attribute.UNUSUAL))</select></label>
      <label>${form.label(Attribute.MONTH)}<select data-set="month">@template.editor.options(form.columnsOf("date|timestamp"), form.text("", Attribute.MONTH))</select></label>
      <label>${form.label(Attribute.AFTER)}<select data-set="after">@template.editor.options(form.choices("", "keep", "archive", "delete"), form.text("", Attribute.AFTER))</select></label>
      @template.editor.keys(texts, form, "", false)
    </div>

    <section id="preview" tabindex="-1" aria-labelledby="effects" hidden>
      <h2 id="effects">${texts.get("editor.preview")}</h2>
      <p class="message" role="status" data-wait="${texts.get("editor.checking")}"></p>
    </section>
    <p class="actions bar">
      <button class="main" id="check">${texts.get("editor.check")}</button>
      <button class="main" id="save" type="button" hidden>${texts.get("editor.save")}</button>
      <a class="button" href="/datasets/${contract.dataset()}">${texts.get("editor.cancel")}</a>
    </p>
  </form>
`)
