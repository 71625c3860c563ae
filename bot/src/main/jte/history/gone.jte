@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@param Texts texts
@param Person person
@param DatasetContract contract
@param String name
@template.layout(texts = texts, person = person, title = name, content = @`
  <p class="back"><a href="/datasets/${contract.dataset()}/history">${texts.get("changes.title")}</a></p>
  <h1><bdi>${name}</bdi></h1>
  <p class="message">${texts.get("changes.gone")}</p>
`)
