@import io.landfall.bot.page.period.FormHeadline
@import io.landfall.bot.page.period.PeriodPages
@import io.landfall.bot.text.Texts
@param Texts texts
@param String dataset
@param FormHeadline headline
!{int more = headline.shares().size() - PeriodPages.MAX_FILES;}
<div class="statement">
  <div class="wide" tabindex="0" role="region" aria-label="${texts.said(headline.title())}">
    <table class="balance">
      <thead><tr><td></td><th scope="col" class="number"><bdi>${texts.said(headline.title())}</bdi></th></tr></thead>
      <tbody>
        @for(FormHeadline.Share share : headline.shares().stream().limit(PeriodPages.MAX_FILES).toList())
          <tr>
            <th scope="row"><a href="/datasets/${dataset}/files/${share.file().fileId()}"><bdi>${share.file().name()}</bdi></a></th>
            <td class="number">${texts.number(share.figure())}</td>
          </tr>
        @endfor
        @if(more > 0)
          <tr><th scope="row">${texts.get("more", more)}</th><td class="number">${texts.number(headline.sumAfter(PeriodPages.MAX_FILES))}</td></tr>
        @endif
        <tr class="counted"><th scope="row">${texts.get("statement.total")}</th><td class="number">${texts.number(headline.total())}</td></tr>
      </tbody>
    </table>
  </div>
  <p class="hint">${texts.get("statement.only-lines")}</p>
</div>
