@import io.landfall.bot.page.lookup.Lookups
@import io.landfall.bot.page.cell.ShownRow
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.sheet.RowView
@import io.landfall.drafting.preview.CorrectedRowsRequest
@import java.util.List
@param Texts texts
@param Person person
@param Lookups.Lookup<CorrectedRowsRequest.Rows> asked
@template.cells.frame(texts = texts, person = person, asked = asked, title = texts.get("cells.corrections"), content = @`
!{List<RowView> rows = asked.answer().get().first(); long all = asked.answer().get().all();}
@if(rows.isEmpty())
  <p class="hint">${texts.get("cells.corrections.none")}</p>
@else
  <p><a href="/files/${rows.get(0).file().key()}"><bdi>${rows.get(0).file().name()}</bdi></a></p>
@endif
@if(all > rows.size())<p>${texts.get("cells.first", rows.size(), all)}</p>@endif
@for(RowView row : rows)
  !{ShownRow shown = new ShownRow(row, texts);}
  <h2><a href="${shown.path()}">${shown.place()}</a></h2>
  @template.cells.history(texts = texts, shown = shown)
@endfor
`)
