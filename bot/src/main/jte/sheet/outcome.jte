@import io.landfall.bot.page.sheet.ShownSheet
@import io.landfall.bot.text.Texts
@import io.landfall.contract.json.Json
@import io.landfall.contract.reading.Question
@param Texts texts
@param ShownSheet sheet
!{var view = sheet.view(); var source = sheet.source(); boolean hasRows = view.result().filter(result -> !result.rows().isEmpty()).isPresent();}
<section id="outcome" aria-labelledby="gives">
  <h2 id="gives">${texts.get("sheet.result")}</h2>
  <div id="figures" role="status">
    @if(view.refusal().isPresent())
      <p id="refusal" class="message warning"><b>${texts.get("sheet.refused")}</b> <bdi>${texts.said(view.refusal().get())}</bdi></p>
    @endif
    @if(view.result().isPresent())
      <dl>
        <div><dt>${texts.get("sheet.rows")}</dt><dd id="row-count">${texts.number(view.result().get().stored())}</dd></div>
        @if(view.result().get().rejected() > 0)
          <div class="rejected"><dt>${texts.get("sheet.rejected")}</dt><dd>${texts.number(view.result().get().rejected())}</dd></div>
        @endif
        @template.sheet.sums(texts, sheet.firstSums())
      </dl>
      @if(!sheet.furtherSums().isEmpty())
        <details><summary>${texts.get("sheet.more-sums", sheet.furtherSums().size())}</summary><dl>@template.sheet.sums(texts, sheet.furtherSums())</dl></details>
      @endif
    @endif
    @if(view.window().partial())<p class="message warning">${texts.get("sheet.partial")}</p>@endif
    @if(view.question().isPresent())
      <p id="question" class="message warning"><b>${texts.get("sheet.asks")}</b> <bdi>${texts.said(view.question().get().text())}</bdi>
        @if(view.result().isPresent() && !view.question().get().likeliest().value().equals(Question.REFUSE))<br>${texts.get("sheet.assumed", texts.said(view.question().get().likeliest().label()))}@endif</p>
    @endif
  </div>
  <h2>${texts.get("sheet.marks")}</h2>
  @if(view.marks().isEmpty())<p class="hint">${texts.get("sheet.no-marks")}</p>@endif
  <ul id="marks">
    @for(var mark : view.marks())
      <li>
        <span>${texts.said(mark.words())}@if(!mark.saved()) <small>${texts.get("sheet.unsaved")}</small>@endif</span>
        <button class="quiet" data-point="UNMARK" value="${mark.id()}" aria-label="${texts.get("sheet.remove")}: ${texts.said(mark.words())}">${texts.get("sheet.remove")}</button>
      </li>
    @endfor
  </ul>
  <form data-send="/files/${source.file().key()}/sheet" data-then="${source.pageAfterSaving()}">
    <input id="changes" type="hidden" name="changes" value="${Json.text(view.edits())}">
    @if(source.contract().isPresent())<input type="hidden" name="contractSha256" value="${source.contract().get()}">@endif
    @if(!view.edits().isEmpty())
      @if(!sheet.changes().isEmpty())
        <p class="hint">${texts.get("sheet.changes")}</p>
        <ul class="hint">@for(var change : sheet.changes())<li class="change"><bdi>${texts.said(change)}</bdi></li>@endfor</ul>
      @endif
      <p class="hint">${texts.get("sheet.saves." + source.target())}</p>
      @if(source.inboxPath().isEmpty())<label><input type="checkbox" name="olderContracts" value="true"> ${texts.get("sheet.stored-too")}</label>@endif
    @endif
    <p id="saving" class="actions">
      <button id="save" class="main" disabled="${!sheet.canBeSaved()}">${texts.get("sheet.save." + source.target())}</button>
      <button id="undo" type="button" data-keep disabled>${texts.get("sheet.undo")}</button>
    </p>
  </form>
  @if(hasRows)<h2>${texts.get("sheet.first-rows")}</h2>@endif
  <div id="result" class="grid" hidden="${!hasRows}" data-content="${sheet.rows(texts)}">
    <div id="result-grid" data-keep data-name="${texts.get("sheet.first-rows")}" data-numbers="${texts.get("sheet.row")}"></div>
  </div>
  @if(!sheet.notes().isEmpty())
    <details id="notes"><summary>${texts.get("notes")}</summary>
      <ul>@for(var note : sheet.notes())<li><bdi>${texts.said(note)}</bdi></li>@endfor</ul>
    </details>
  @endif
</section>
