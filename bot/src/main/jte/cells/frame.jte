@import io.landfall.bot.page.lookup.Lookups
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param Lookups.Lookup<?> asked
@param String title
@param boolean hasSheet = false
@param gg.jte.Content content
!{List<String> assets = hasSheet ? List.of("tabulator/style.css", "grid.css", "cells.css") : List.of("cells.css");}
@template.layout(texts = texts, person = person, title = title, assets = assets, content = @`
@template.dataset.tabs(texts = texts, dataset = asked.contract().dataset(), title = asked.contract().title(), current = "rows", isBelow = true)
@if(hasSheet)<script type="module" src="/assets/row.js"></script>@endif
<h1><bdi>${title}</bdi></h1>
@if(asked.answer().isEmpty())
  @template.pending(texts = texts, message = asked.message())
@else
  <div id="found" data-etag="${asked.etag()}">${content}</div>
@endif
`)
