@import io.landfall.bot.state.file.FileState
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.check.CheckList
@import io.landfall.totals.statement.ShownStatement
@import io.landfall.contract.reading.Statement
@param Texts texts
@param FileState file
@param Statement.Item item
@param boolean isListed = false
!{String page = "/files/" + file.file().key(); String lines = page + "/lines/" + CheckList.word(item.kind());}
!{boolean canBeTakenBack = ShownStatement.canBeTakenBack(item.kind()) && item.lines() > 0 && file.next() == 0;}
!{boolean hasMore = !isListed && item.lines() > item.excerpts().size() && (ShownStatement.canBeTakenBack(item.kind()) || item.kind() == Statement.Kind.PROVEN);}
@if(canBeTakenBack || hasMore)
  <p class="actions">
    @if(canBeTakenBack)
      <button class="${item.kind() == Statement.Kind.UNPROVEN ? "main" : null}" data-post="${lines}/take-back" data-then="${isListed ? page : null}"
        data-confirm="${item.kind() == Statement.Kind.UNPROVEN ? null : texts.get("statement.take-back.sure")}">${texts.get("statement.take-back", item.lines())}</button>
    @endif
    @if(hasMore)<a class="button" href="${lines}">${texts.get("statement.all-lines", item.lines())}</a>@endif
    @if(canBeTakenBack)<a class="button" href="${page}/sheet">${texts.get("sheet.open")}</a>@endif
  </p>
  @if(canBeTakenBack)<small>${texts.get("statement.take-back.hint")}</small>@endif
@endif
