@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@param Texts texts
@param Person person
@param String reason
@template.layout(texts = texts, person = person, title = texts.get("campaign.runs"), content = @`
  <p class="message warning" role="status" data-pending>${texts.get("campaign.no-ledger", reason)}</p>
`)
