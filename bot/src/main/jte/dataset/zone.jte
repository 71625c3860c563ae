@import io.landfall.bot.page.lookup.Lookups
@import io.landfall.bot.text.Texts
@import io.landfall.contract.json.Json
@import io.landfall.drafting.preview.ZoneRequest
@import java.util.List
@param Texts texts
@param Lookups.Lookup<ZoneRequest.Found> asked
!{var found = asked.answer(); String failure = asked.message(); String dataset = asked.contract().dataset();}
<div id="content">
  @if(found.isEmpty() && failure.isEmpty())
    <div data-pending></div>
  @else
    <div data-etag="${asked.etag()}">
      @if(!failure.isEmpty())<p class="hint">${texts.get("overview.zone.failed", failure)}</p>@endif
      @for(var notice : found.flatMap(ZoneRequest.Found::notice).stream().toList())
        <div class="message warning">
          <bdi>${texts.said(notice.text())}</bdi>
          <form class="actions senders" data-send="/datasets/${dataset}/edit" data-then="/datasets/${dataset}?saved=true">
            @if(notice.change().isPresent())
              <button class="main" name="changes" value="${Json.text(List.of(notice.change().get()))}">${texts.get("overview.zone.use", notice.change().get().text())}</button>
            @endif
            <button name="changes" value="${Json.text(List.of(notice.keep()))}">${texts.get("overview.zone.keep", notice.keep().text())}</button>
          </form>
        </div>
      @endfor
    </div>
  @endif
</div>
