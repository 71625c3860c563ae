@import io.landfall.bot.page.overview.Needs
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.upgrade.audit.LateAudit
@param Texts texts
@param Needs needs
@param boolean namesDataset
!{var list = needs.audited(); var group = list.files().get(0).group(); var files = list.of(group);}
<li class="audited" data-key="audited ${needs.dataset()}">
  <div>
    @template.home.place(needs.dataset(), needs.title(), namesDataset)
    <b>${texts.get("audited.count." + group, files.size())}</b>
    @for(var listed : files.stream().limit(3).toList())<p>@template.audited.file(texts, listed)</p>@endfor
  </div>
  <div class="remedies">
    @if(group == LateAudit.Group.LOST)@template.audited.again(texts, list, group)@endif
    <a href="/datasets/${needs.dataset()}/audit">${texts.get("audited.list")}</a>
  </div>
</li>
