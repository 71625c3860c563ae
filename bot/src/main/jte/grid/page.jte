@import io.landfall.bot.state.person.Person
@import io.landfall.bot.page.rows.GridView
@import io.landfall.bot.page.rows.RowDownloads
@import io.landfall.bot.state.selection.RowSelection
@import io.landfall.bot.state.selection.RowSelection.Key
@import io.landfall.bot.text.Texts
@import io.landfall.contract.json.Json
@import java.util.List
@param Texts texts
@param Person person
@param String title
@param GridView view
@param String problem
!{RowSelection selection = view.selection(); boolean rejected = selection.shows(RowSelection.REJECTED); int shown = view.content().rows().size();}
@template.layout(texts = texts, person = person, title = title, assets = List.of("tabulator/style.css", "grid.css", "rows.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = selection.dataset(), title = title, current = "rows")
  <div id="rows" data-etag="${view.etag()}" data-content="${Json.text(view.content())}" data-filter="${texts.get("grid.filter")}" data-filter-or-merge="${texts.get("grid.filter-or-merge")}">
    <div class="filter">
      <form role="search" action="${RowSelection.of(selection.dataset()).address()}">
        @template.grid.kept(selection = selection.without(Key.Q))
        <input type="text" name="q" value="${selection.get(Key.Q).orElse("")}" maxlength="200" enterkeyhint="search" placeholder="${texts.get("grid.search.what")}" aria-label="${texts.get("grid.search.what")}">
        <button class="main">${texts.get("grid.search")}</button>
      </form>
      <nav class="groups" aria-label="${texts.get("grid.rows")}">
        <a href="${view.showing(false)}" aria-current="${rejected ? "false" : "page"}">${texts.get("grid.counting")}</a>
        <a href="${view.showing(true)}" aria-current="${rejected ? "page" : "false"}">${texts.get("grid.rejected")}</a>
      </nav>
    </div>
    @template.grid.filter(texts = texts, view = view, problem = problem)
    @for(String gap : view.gaps().in(texts))<p class="message warning"><bdi>${gap}</bdi></p>@endfor
    <div class="filter summary">
      <div id="selection-totals" data-load="${selection.without(Key.SORT).address("/totals")}"><p class="hint">${texts.get("grid.adding")}</p></div>
      <p id="downloads">
        <a class="button" href="${view.download("xlsx")}">${texts.get(view.gaps().isLasting() ? "grid.download.partial" : "grid.download")}</a>
        @for(String kind : RowDownloads.KINDS)
          @if(!kind.equals("xlsx"))<a href="${view.download(kind)}">${texts.get("grid.kind." + kind)}</a>@endif
        @endfor
        <a href="/datasets/${selection.dataset()}/tokens">${texts.get("tokens.title")}</a>
      </p>
    </div>
    @if(shown == 0)<p class="empty">${texts.get("grid.none")}</p>@endif
    <div id="rows-frame" hidden="${shown == 0}">
      <div class="grid" data-keep="rows"><div id="rows-grid" data-name="${texts.get("grid.rows")}" data-numbers="${texts.get("grid.number")}"></div></div>
    </div>
    <p class="pages">
      @if(view.skip() > 0)<a rel="prev" href="${view.page(-1)}">${texts.get("grid.previous")}</a>@endif
      @if(view.content().hasMore())<a rel="next" href="${view.page(1)}">${texts.get("grid.next")}</a>@endif
      @if(shown > 0)<span class="hint">${texts.get("grid.shown", view.skip() + 1, view.skip() + shown)}</span>@endif
    </p>
  </div>
  <script type="module" src="/assets/rows.js"></script>
`)
