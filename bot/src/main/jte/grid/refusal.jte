@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@param Texts texts
@param Person person
@param String dataset
@param String title
@param String reason
@template.layout(texts = texts, person = person, title = title, content = @`
  @template.dataset.tabs(texts = texts, dataset = dataset, title = title, current = "rows")
  <p class="message warning" role="alert" data-etag="${io.landfall.bot.page.rows.GridPages.REFUSED}"><bdi>${reason}</bdi></p>
`)
