@import io.landfall.bot.file.FileView
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param FileView file
<span class="state">${texts.get("state." + file.state())}</span>
@if(file.state().equals("waiting"))
  <small>${texts.get("waits-for")} <bdi>${texts.said(file.message())}</bdi></small>
@elseif(List.of("failed", "asking", "unusual").contains(file.state()))
  <small><bdi>${texts.said(file.message())}</bdi></small>
@endif
