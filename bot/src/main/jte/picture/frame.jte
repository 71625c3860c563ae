@import io.landfall.bot.page.picture.PictureFrame
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param PictureFrame frame
@param gg.jte.Content content = null
<form data-version="${frame.version()}">
  @if(frame.hasBoth())
    <p class="views">
      @for(String view : List.of("chart", "totals"))
        <button type="button" id="picture-${view}" name="view" value="${view}" aria-pressed="${String.valueOf(view.equals(frame.view()))}">${texts.get("picture." + view)}</button>
      @endfor
    </p>
  @endif
  @for(String remark : frame.remarks())
    <p class="${frame.view().isEmpty() ? "hint" : "message"}">${remark}</p>
  @endfor
  @if(frame.isLarge())
    <button type="button" name="view" value="">${texts.get("show")}</button>
  @endif
  ${content}
</form>
