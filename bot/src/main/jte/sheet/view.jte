@import io.landfall.bot.page.sheet.ShownSheet
@import io.landfall.bot.text.Texts
@param Texts texts
@param ShownSheet sheet
!{var window = sheet.view().window();}
<section id="source" aria-label="${texts.get("sheet.lines")}">
  @template.sheet.syntax(texts, sheet)
  <div id="pointing" hidden="${window.lines().isEmpty()}">@template.sheet.tools(texts)</div>
  <div id="problems" role="alert">
    @for(var problem : sheet.view().problems())<p class="message warning">${texts.said(problem)}</p>@endfor
  </div>
  <div id="lines" class="grid" hidden="${window.lines().isEmpty()}" data-sheet="${window.sheet()}" data-last-from="${sheet.lastFrom()}" data-content="${sheet.lines(texts)}">
    <div id="lines-grid" data-keep data-name="${texts.get("sheet.lines")}" data-numbers="${texts.get("sheet.line")}"></div>
  </div>
  @if(window.lines().isEmpty())<p class="empty">${texts.get("sheet.no-lines")}</p>@endif
  @if(sheet.from() > 1 || sheet.to() < window.lastLine())
    <p id="paging" class="line">
      <span>${texts.get("sheet.window", sheet.from(), sheet.to(), window.lastLine())}</span>
      <button data-from="1" disabled="${sheet.from() == 1}">${texts.get("sheet.first")}</button>
      <button data-from="${sheet.previousFrom()}" disabled="${sheet.from() == 1}">${texts.get("sheet.previous")}</button>
      <button data-from="${sheet.to() + 1}" disabled="${sheet.to() >= window.lastLine()}">${texts.get("sheet.next")}</button>
      <button data-from="${sheet.lastFrom()}" data-reveal="${window.lastLine()}">${texts.get("sheet.last")}</button>
    </p>
  @endif
  @if(!window.lines().isEmpty())<p class="line hint">${texts.get("sheet.keys")}</p>@endif
</section>
@template.sheet.outcome(texts, sheet)
