@import io.landfall.bot.state.file.ShownQuestion
@import io.landfall.bot.state.file.TextColumns
@import io.landfall.bot.text.Texts
@param Texts texts
@param TextColumns textColumns
@param ShownQuestion asked
<div class="question doubt">
  <p class="text"><b><bdi>${texts.said(asked.question().text())}</bdi></b></p>
  <p class="text">${texts.get(asked.isAmber() ? "version.amber" : asked.isAcceptance() ? "version.held" : "version.waits")}</p>
  @for(var choice : asked.question().choices().stream().filter(each -> !each.rows().isEmpty()).limit(1).toList())
    <div class="difference">@template.choiceRows(texts = texts, textColumns = textColumns, choice = choice, isDifference = true)</div>
  @endfor
  @template.answers(texts = texts, asked = asked)
</div>
