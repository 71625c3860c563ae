@import io.landfall.bot.state.file.ShownState
@import io.landfall.bot.page.file.FileOptions
@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.text.Texts
@param Texts texts
@param FileView file
@param FileOptions options
@if(file.state() == ShownState.WAITING && !options.datasets().isEmpty())
  <form id="move" class="remedies senders" data-send="/files/${file.file().key()}/move" data-then="/">
    <select name="dataset" aria-label="${texts.get("upload.dataset")}" required>
      <option value="">${texts.get("overview.choose")}</option>
      @for(var dataset : options.datasets())<option value="${dataset.dataset()}">${dataset.title()}</option>@endfor
    </select>
    <button>${texts.get("overview.move")}</button>
  </form>
@endif
@if(options.dismissed().isPresent())
  @template.remedies(texts = texts, file = file, dismissed = options.dismissed().get(), onItsPage = true)
@endif
