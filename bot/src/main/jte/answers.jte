@import io.landfall.bot.state.file.ShownQuestion
@import io.landfall.bot.text.Texts
@param Texts texts
@param ShownQuestion asked
<div class="answers ${asked.isAcceptance() ? "admins" : "senders"}">
  @for(int place = 0; place < asked.question().choices().size(); place++)
    <div class="choice" role="group" aria-label="${texts.said(asked.answer(place))}">
      <button class="${asked.isRecommended(place) ? "main" : ""}" data-post="/files/${asked.file().key()}/answer/${asked.action(place, false)}">${texts.said(asked.answer(place))}</button>
      <span><bdi>${texts.said(asked.effect(place))}</bdi>@if(asked.isRecommended(place)) · <b>${texts.get("version.recommended")}</b>@endif</span>
      @if(asked.canLast(place))
        <button class="quiet" data-post="/files/${asked.file().key()}/answer/${asked.action(place, true)}">${texts.get("question.lasting")}</button>
      @endif
    </div>
  @endfor
</div>
@if(asked.isAcceptance())<p class="hint">${texts.get("periods.admins")}</p>@endif
