@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.proposal.Survey
@import java.util.List
@param String id
@param String title
@param Texts texts
@param List<Survey.Remark> files
@if(!files.isEmpty())
  <details id="${id}"><summary>${title}</summary>
    <ul>
      @for(Survey.Remark file : files)<li><b><bdi>${file.name()}</bdi></b>: <bdi>${texts.said(file.text())}</bdi></li>@endfor
    </ul>
  </details>
@endif
