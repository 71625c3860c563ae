@import io.landfall.bot.page.form.MarkSheet
@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import java.util.List
@param Texts texts
@param Person person
@param DatasetContract contract
@param MarkSheet sheet
@template.layout(texts = texts, person = person, title = texts.get("forms.marks"), assets = List.of("forms.js", "editor.css", "forms.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "reports", isBelow = true)
  <h1>${texts.get("forms.marks")}</h1>
  <p>${texts.get("forms.marks.intro")}</p>
  <p class="actions">@template.forms.upload(texts = texts, dataset = contract.dataset(), hasRuns = Datasets.hasRuns(contract))</p>
  <div data-load="/datasets/${contract.dataset()}/marks/mistakes"></div>
  @if(!sheet.published().problem().isEmpty())<p class="message warning">${sheet.published().problem()}</p>@endif
  @for(var topic : sheet.topics().entrySet())
    <section class="panel saved" data-key="${topic.getKey().name()}">
      <h2>${texts.get("forms.topic." + topic.getKey())}</h2>
      <p class="hint">${texts.get("forms.topic-hint." + topic.getKey())}</p>
      <dl class="form-marks">
        @for(String mark : topic.getValue())
          <dt><button type="button" data-copied="${texts.get("forms.marks.copied")}">{{${mark}}}</button></dt>
          <dd><bdi>${sheet.value(mark)}</bdi></dd>
        @endfor
      </dl>
    </section>
  @endfor
`)
