@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.page.file.Remedy
@import io.landfall.bot.text.Texts
@param Texts texts
@param FileView file
@param boolean dismissed
@param boolean onItsPage = false
@param boolean correctsAllFiles = false
<div class="remedies senders">
  @if(onItsPage || !dismissed)
    @for(Remedy remedy : Remedy.of(file))
      @if(!onItsPage || !remedy.isOnFilePage())
        @if(remedy.way() == Remedy.Way.LINK)
          <a class="button" href="${correctsAllFiles && remedy == Remedy.CORRECT_ROWS ? "/rejects/" + file.file().dataset() : remedy.address(file)}">${remedy.label(file, texts)}</a>
        @elseif(remedy.way() == Remedy.Way.UPLOAD)
          <label class="button">${remedy.label(file, texts)}<input type="file" data-put="${remedy.address(file)}" data-sent="${texts.get("upload.sent")}"></label>
        @elseif(remedy == Remedy.WITHDRAW)
          <button class="danger" data-post="${remedy.address(file)}" data-ask="${texts.get("withdraw.why")}">${remedy.label(file, texts)}</button>
        @else
          <button data-post="${remedy.address(file)}">${remedy.label(file, texts)}</button>
        @endif
      @endif
    @endfor
  @endif
  @if(dismissed)
    <form data-send="/files/${file.file().key()}/dismiss"><button class="quiet" name="undo" value="true">${texts.get("overview.undismiss")}</button></form>
  @else
    <button class="quiet" data-post="/files/${file.file().key()}/dismiss" title="${texts.get("overview.dismiss-hint")}">${texts.get(onItsPage ? "overview.dismiss-here" : "overview.dismiss")}</button>
  @endif
</div>
