@import io.landfall.bot.file.ShownQuestion
@import io.landfall.bot.text.Texts
@param Texts texts
@param ShownQuestion asked
<div class="choices answers">
  @for(int place = 0; place < asked.question().choices().size(); place++)
    <div class="choice${place == 0 ? " recommended" : ""}" role="group" aria-label="${texts.said(asked.answer(place))}">
      <p class="actions">
        <button class="${place == 0 ? "main" : ""}" data-post="/files/${asked.file().key()}/answer/${asked.action(place, false)}">${texts.said(asked.answer(place))}</button>
        @if(asked.canLast(place))
          <button class="quiet" data-post="/files/${asked.file().key()}/answer/${asked.action(place, true)}">${texts.get("question.lasting")}</button>
        @endif
      </p>
      <p><bdi>${texts.said(asked.effect(place))}</bdi></p>
      @if(place == 0)<small>${texts.get("version.recommended")}</small>@endif
    </div>
  @endfor
</div>
