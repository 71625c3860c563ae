@import io.landfall.bot.state.file.DigestFiles
@import io.landfall.bot.text.Texts
@param Texts texts
@param DigestFiles.Progress progress
@param String title
!{DigestFiles files = progress.files();}
<div class="message backlog" data-key="backlog ${files.key()}">
  <label>
    <span><b><bdi>${title}</bdi></b>: ${texts.get("digest.progress", progress.done(), files.all())}</span>
    <progress max="${files.all()}" value="${progress.done()}"></progress>
  </label>
  <small>
    <%-- Files that waited for the contract count as needing attention until they are taken. --%>
    !{long attention = files.attention() - files.waiting();}
    @if(attention > 0)
      <a href="/files?show=attention&amp;dataset=${files.dataset()}">${texts.get("digest.attention", attention)}</a>
    @endif
  </small>
</div>
