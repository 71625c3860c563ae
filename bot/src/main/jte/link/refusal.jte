@import io.landfall.bot.text.Texts
@param Texts texts
@param String text
@template.link.frame(texts = texts, title = "Landfall", content = @`
  <h1>Landfall</h1>
  <p class="message">${text}</p>
`)
