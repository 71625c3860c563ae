@import io.landfall.bot.state.file.ShownQuestion
@import io.landfall.bot.state.file.TextColumns
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.columns.LineChanges
@import io.landfall.contract.reading.Question
@param Texts texts
@param TextColumns textColumns
@param String address
@param ShownQuestion asked
!{Question question = asked.question();}
<p><strong>${texts.get("link.question")}</strong></p>
@template.questionText(texts = texts, question = question)
<form class="${question.kind() == Question.Kind.REPLACES ? "difference" : ""}" action="${address}/answer" method="post">
  @for(int place = 0; place < question.choices().size(); place++)
    !{Question.Choice choice = question.choices().get(place);}
    @if(!LineChanges.isOne(question, choice))
      <div class="answer">
        @template.choiceRows(texts = texts, textColumns = textColumns, choice = choice, isDifference = question.kind() == Question.Kind.REPLACES)
        <button class="sentence${choice.value().equals(Question.REFUSE) ? " danger" : ""}" name="choice" value="${asked.choice(place)}">${texts.said(asked.answer(place))}</button>
        @if(asked.isDoubt())<small><bdi>${texts.said(asked.effect(place))}</bdi>@if(asked.isRecommended(place)) · <b>${texts.get("version.recommended")}</b>@endif</small>@endif
      </div>
    @endif
  @endfor
  <p class="problem" role="alert"></p>
</form>
