@import io.landfall.bot.file.FileView
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param FileView file
<span class="state">${file.label(texts)}</span>
@if(file.state().equals("waiting"))
  <small>${texts.get("waits-for")} <bdi>${texts.said(file.message())}</bdi></small>
@elseif(List.of("failed", "asking", "unusual").contains(file.state()) || file.replacedBy().isPresent())
  <small><bdi>${texts.said(file.message())}</bdi></small>
@endif
