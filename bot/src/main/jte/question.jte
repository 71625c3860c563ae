@import io.landfall.bot.file.ShownQuestion
@import io.landfall.bot.text.Texts
@import io.landfall.contract.answer.Choices
@import io.landfall.contract.answer.Replacing
@import io.landfall.contract.reading.Question
@import java.util.List
@param Texts texts
@param ShownQuestion asked
<div class="question">
  !{var difference = Replacing.difference(asked.question().text());}
  @if(difference.isEmpty())
    <p class="text"><bdi>${texts.said(asked.question().text())}</bdi></p>
  @else
    <p class="text"><bdi>${texts.said(asked.question().text().with("difference", List.of()))}</bdi></p>
    <ul>@for(var line : difference)<li><bdi>${texts.said(line)}</bdi></li>@endfor</ul>
  @endif
  !{boolean isDifference = asked.question().kind() == Question.Kind.REPLACES;}
  <div class="choices${isDifference ? " difference" : ""}">
    @for(int place = 0; place < asked.question().choices().size(); place++)
      !{Question.Choice choice = asked.question().choices().get(place);}
      <div class="choice" role="group" aria-label="${texts.said(choice.label())}">
        <p class="text"><bdi>${texts.said(choice.label())}</bdi></p>
        @if(!choice.rows().isEmpty())
          <div class="wide" tabindex="0">
            <table class="sample">
              <thead><tr>@for(String column : choice.columns())<th scope="col"><bdi>${column}</bdi></th>@endfor</tr></thead>
              <tbody>
                @for(List<String> row : choice.rows())
                  <tr>@for(String value : row)<td>!{String[] both = value.split(" → ", -1);}@if(isDifference && both.length == 2)<del><bdi>${texts.cell(both[0])}</bdi></del> <ins><bdi>${texts.cell(both[1])}</bdi></ins>@else<bdi>${isDifference ? texts.cell(value) : value}</bdi>@endif</td>@endfor</tr>
                @endfor
              </tbody>
            </table>
          </div>
          @if(isDifference)<small>${texts.get("replace.legend")}</small>@endif
        @endif
        <p class="actions">
          <button class="${choice.value().equals(Question.REFUSE) ? "danger" : "main"}" data-post="/files/${asked.file().key()}/answer/${asked.action(place, false)}">${isDifference ? texts.get("replace.answer." + choice.value()) : texts.get("question.choose", asked.count())}</button>
          @if(Choices.canLast(asked.question(), choice))
            <button data-post="/files/${asked.file().key()}/answer/${asked.action(place, true)}">${texts.get("question.lasting")}</button>
          @endif
        </p>
      </div>
    @endfor
  </div>
</div>
