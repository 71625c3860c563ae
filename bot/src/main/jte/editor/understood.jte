@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.Attribute
@import io.landfall.contract.internal.series.SeriesWords
@param Texts texts
@param EditorForm form
!{var contract = form.values().contract(); var overview = contract.overview(); boolean isForm = overview.summaries().form().isPresent();}
<form id="editor" autocomplete="off" data-keep data-address="/datasets/${contract.dataset()}" data-contract="${contract.sha256()}">
  @template.editor.sentence(texts = texts, id = "recording", value = form.kind(), content = @`
    @template.editor.recording(texts, form)
    @template.editor.fixedForm(texts, form, isForm)
  `)
  @template.editor.sentence(texts = texts, id = "series", value = contract.series().map(series -> texts.said(SeriesWords.of(series.kind()))).orElse(""), content = @`
    @template.editor.series(texts, form)
  `)
  @if(overview.time().isPresent())
    @template.editor.sentence(texts = texts, id = "month", value = contract.titleOf(overview.time().get()), content = @`
      <div class="fields">
        <label>${texts.get("column")}<select data-set="month">@template.editor.options(form.columnsOf("date|timestamp"), overview.time().get())</select></label>
      </div>
    `)
  @endif
  @template.editor.sentence(texts = texts, id = "totals", isOffered = !form.isRecording(), value = form.totals(), content = @`@template.editor.sums(texts, form)`)
  @template.editor.sentence(texts = texts, id = "key", isOffered = !form.isRecording(), value = form.words(Attribute.KEY), content = @`@template.editor.key(texts, form)`)
  @template.editor.sentence(texts = texts, id = "senders", isOffered = !form.isRecording(), value = form.senders(), content = @`@template.editor.senders(texts, form)`)
  @template.editor.sentence(texts = texts, id = "expected", value = form.words(Attribute.EXPECTED), content = @`@template.editor.expected(texts, form)`)
  @if(!contract.evaluation().rules().isEmpty())
    @template.editor.sentence(texts = texts, id = "checked", value = texts.get("proposal.rule-count", contract.evaluation().rules().size()), content = @`
      @template.editor.rules(texts, form)
    `)
  @endif
  <section id="preview" tabindex="-1" hidden><p class="message" role="status" data-wait="${texts.get("proposal.calculating")}"></p></section>
</form>
