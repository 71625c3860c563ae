@import io.landfall.bot.page.lookup.Lookups
@import io.landfall.bot.page.cell.ShownRow
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.sheet.RowView
@import io.landfall.drafting.preview.RowRequest
@param Texts texts
@param Person person
@param Lookups.Lookup<RowRequest.Found> asked
@param String column
!{String title = asked.answer().map(found -> new ShownRow(found.row(), texts).place()).orElse(texts.get("cells.row"));}
@template.cells.frame(texts = texts, person = person, asked = asked, title = title, hasSheet = true, content = @`
!{RowRequest.Found found = asked.answer().get(); RowView row = found.row(); ShownRow shown = new ShownRow(row, texts);}
<p class="hint">${texts.get(found.isOriginal() ? "cells.original" : "cells.as-read")} <a href="/files/${row.file().key()}"><bdi>${row.file().name()}</bdi></a></p>
@if(row.state() != RowView.State.COUNTS)
  <p id="row-state" class="message warning">${texts.get("cells.state." + row.state())} <bdi>${texts.said(row.problem())}</bdi>
    @if(row.state() == RowView.State.HELD)<a href="/">${texts.get("cells.decisions")}</a>@endif</p>
@endif
@if(row.cells().isEmpty())
  <p class="message">${texts.get("cells.hidden")}</p>
@else
  <div id="original" class="grid" data-keep data-column="${column}" data-sheet="${shown.sheet(found.sheet(), found.isOriginal())}">
    <div data-name="${texts.get("cells.sheet")}" data-numbers="${texts.get("cells.row")}"></div>
  </div>
  <form id="row-cells" data-key="${row.cells().hashCode()}" class="senders" data-send="${shown.correct()}">
    <h2>${texts.get(row.canBeCorrected() ? "cells.correct.title" : "cells.values")}</h2>
    <div class="row-cells">
      @for(RowView.Cell cell : row.cells())
        !{String text = shown.typed(cell.column(), cell.value());}
        <div class="${cell.column().equals(column) ? "chosen" : null}">
          <label><bdi>${cell.title()}</bdi>
            @if(text.length() > 60 || text.contains("\n") || text.contains("\r"))
              <textarea name="cell.${cell.column()}" readonly="${!row.canBeCorrected()}">${"\n" + text}</textarea>
            @else
              <input type="text" name="cell.${cell.column()}" value="${text}" readonly="${!row.canBeCorrected()}" autocomplete="off">
            @endif
          </label>
          <input type="hidden" name="was.${cell.column()}" value="${text}">
          @if(cell.isCorrected())
            <small>${texts.get("cells.in-file")} <bdi>${shown.shown(cell.column(), cell.original())}</bdi>
              @if(row.canBeCorrected())<button type="button" data-post="${shown.correct()}&undo=${cell.column()}" aria-label="${texts.get("cells.undo")}: ${cell.title()}">${texts.get("cells.undo")}</button>@endif</small>
          @endif
        </div>
      @endfor
    </div>
    @if(row.canBeCorrected())
      <div class="closing-line">
        <label>${texts.get("cells.reason")} <input type="text" name="reason" maxlength="200" pattern=".*\S.*" required="${row.state() == RowView.State.COUNTS}"></label>
        <button class="main">${texts.get("cells.correct")}</button>
      </div>
    @endif
  </form>
  <h2>${texts.get("cells.history")}</h2>
  @if(row.history().isEmpty())<p class="hint">${texts.get("cells.history.none")}</p>@else @template.cells.history(texts = texts, shown = shown)
    <p class="senders"><a href="/datasets/${row.file().dataset()}/corrections/${row.file().key()}">${texts.get("cells.corrections")}</a></p>
  @endif
@endif
`)
