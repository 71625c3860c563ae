@import io.landfall.bot.page.lookup.Lookups
@import io.landfall.bot.text.Texts
@import io.landfall.contract.json.Json
@import io.landfall.drafting.preview.SeriesRequest
@import java.util.List
@param Texts texts
@param Lookups.Lookup<SeriesRequest.Found> asked
!{var found = asked.answer(); String failure = asked.message(); String dataset = asked.contract().dataset();}
<div id="content">
  @if(found.isEmpty() && failure.isEmpty())
    <div data-pending></div>
  @else
    <div data-etag="${asked.etag()}">
      @if(!failure.isEmpty())<p class="hint">${texts.get("overview.series.failed", failure)}</p>@endif
      @if(found.isPresent() && !found.get().answers().isEmpty())
        <div class="message warning">
          <bdi>${texts.said(found.get().text())}</bdi>
          <form class="actions senders" data-send="/datasets/${dataset}/edit" data-then="/datasets/${dataset}?saved=true">
            @for(var answer : found.get().answers())
              <button name="changes" value="${Json.text(List.of(answer.edit()))}"><bdi>${texts.said(answer.label())}</bdi></button>
            @endfor
          </form>
        </div>
      @endif
    </div>
  @endif
</div>
