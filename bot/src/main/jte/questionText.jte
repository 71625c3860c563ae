@import io.landfall.bot.text.Texts
@import io.landfall.contract.answer.Replacing
@import io.landfall.contract.reading.Question
@import java.util.List
@param Texts texts
@param Question question
!{var difference = Replacing.difference(question.text());}
@if(difference.isEmpty())
  <p class="text"><bdi>${texts.said(question.text())}</bdi></p>
@else
  <p class="text"><bdi>${texts.said(question.text().with("difference", List.of()))}</bdi></p>
  <ul>@for(var line : difference)<li><bdi>${texts.said(line)}</bdi></li>@endfor</ul>
@endif
