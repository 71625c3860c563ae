@import io.landfall.bot.page.rows.SelectionTotals
@import io.landfall.bot.text.Texts
@param Texts texts
@param String dataset
@param SelectionTotals totals
@param String etag
<div id="content">
  <dl class="numbers" data-etag="${etag}">
    <div><dt>${texts.get("grid.count")}</dt><dd>${texts.number(totals.rows())}</dd></div>
    @for(var figure : totals.figures())
      <div><dt><bdi>${texts.said(figure.title())}</bdi></dt><dd>${texts.number(figure.value())}</dd></div>
    @endfor
  </dl>
  @template.remarks(texts, totals.remarks())
  @for(var hint : totals.hints())<p class="hint"><bdi>${texts.said(hint)}</bdi></p>@endfor
  @if(!totals.files().isEmpty())
    <p class="names">${texts.get("grid.by-cause")}
      <a href="/rejects/${dataset}">${texts.get("rejects.all")}</a>
      @for(var file : totals.files())<a href="/rejects/${dataset}/${file.fileId()}"><bdi>${file.name()}</bdi> (${texts.number(file.rows())})</a>@endfor
    </p>
  @endif
</div>
