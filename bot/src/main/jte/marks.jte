@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.text.Texts
@param Texts texts
@param FileView file
<%-- What the state says about a file beside its status. Only for the owner: it names other files. --%>
@if(file.other().isPresent())
  <small>${texts.get("version.other." + file.state().word())} <a href="/datasets/${file.file().dataset()}/files/${file.other().get().fileId()}"><bdi>${file.other().get().name()}</bdi></a></small>
@endif
@if(file.countsInPart())
  <small>${texts.get("version.in-part", file.known().countingRows(), file.rows().stored())}</small>
@endif
@for(var gap : file.known().gaps())
  <small><bdi>${texts.said(gap)}</bdi></small>
@endfor
@if(file.isGone())
  <small>${texts.get("version.gone")}</small>
@endif
