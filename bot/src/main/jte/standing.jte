@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.state.file.ShownState
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.FileHints
@import io.landfall.contract.internal.history.FileStatus
@import java.util.List
@param Texts texts
@param FileView file
<span class="state">${file.label(texts)}</span>
@if(file.counts() && file.runVerdict().isPresent())
  @template.campaign.verdict(texts = texts, verdict = file.runVerdict().get().verdict())
  @for(var reason : file.verdictFor(texts).eachReason())<small><bdi>${texts.said(reason)}</bdi></small> @endfor
@endif
@if(file.counts() && file.isOutdated())<small><a href="/datasets/${file.file().dataset()}">${texts.get("campaign.outdated")}</a></small>@endif
@if(file.state() == ShownState.WAITING)
  <small>${texts.get("waits-for")} <bdi>${texts.said(file.message())}</bdi></small>
@elseif(file.is(FileStatus.FAILED, FileStatus.WAITS, FileStatus.AMBER))
  <small><bdi>${texts.said(file.message())}</bdi></small>
@endif
@if(file.countsInOtherScale())<small class="problem">${texts.get("unusual.scale", file.known().countingRows())}</small>@endif
@template.marks(texts = texts, file = file)
!{List<String> unknown = FileHints.unknownColumns(file.notes());}
@if(!unknown.isEmpty())
  <small><a href="/files/${file.file().key()}#new-columns"><bdi>${texts.get("editor.new-columns", unknown.size(), String.join(", ", unknown.stream().limit(5).toList()))}</bdi></a></small>
@endif
