@import io.landfall.contract.internal.recording.TypedParameters
@import java.util.List
@import io.landfall.bot.state.file.ShownQuestion
@import io.landfall.bot.state.file.TextColumns
@import io.landfall.bot.text.Texts
@import io.landfall.contract.reading.Question
@param Texts texts
@param TextColumns textColumns
@param ShownQuestion asked
@if(asked.isDoubt())
@template.doubt(texts = texts, textColumns = textColumns, asked = asked)
@else
<div class="question">
  @template.questionText(texts = texts, question = asked.question())
  @template.parameters(texts, asked.file(), List.of(asked.question().text()))
  @if(asked.isAboutHeaders())
    <p class="senders"><a href="/datasets/${asked.file().dataset()}/columns">${texts.get("editor.headers.open")}</a></p>
  @endif
  !{boolean isDifference = asked.question().kind() == Question.Kind.REPLACES;}
  <div class="choices${isDifference ? " difference" : ""}">
    @for(int place = 0; place < asked.question().choices().size(); place++)
      !{Question.Choice choice = asked.question().choices().get(place);}
      <div class="choice" role="group" aria-label="${texts.said(choice.label())}">
        <p class="text"><bdi>${texts.said(choice.label())}</bdi></p>
        @template.choiceRows(texts = texts, textColumns = textColumns, choice = choice, isDifference = isDifference)
        <%-- A sender mostly keeps its headers, so an answer for one file would bring the same question with the next. --%>
        !{boolean shouldLast = asked.isAboutHeaders() && asked.canLast(place);}
        <p class="actions">
          <button class="${choice.value().equals(Question.REFUSE) ? "danger" : shouldLast || choice.value().equals(TypedParameters.WITHOUT) ? "" : "main"}" data-post="/files/${asked.file().key()}/answer/${asked.action(place, false)}">${isDifference ? texts.get("replace.answer." + choice.value()) : texts.get("question.choose", asked.count())}</button>
          @if(asked.canLast(place))
            <button class="${shouldLast ? "main" : ""}" data-post="/files/${asked.file().key()}/answer/${asked.action(place, true)}">${texts.get("question.lasting")}</button>
          @endif
        </p>
      </div>
    @endfor
  </div>
    @if(asked.first().hasSheet())@template.sheet.offer(texts, asked.file(), "question")@endif
</div>
@endif
