@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.upgrade.audit.AuditList
@param Texts texts
@param AuditList.Listed listed
<a href="/files/${listed.file().key()}"><bdi>${listed.file().name()}</bdi></a>
@if(listed.waits())<span class="waiting"><span class="state">${texts.get("audited.waits")}</span></span>@endif
@for(var phrase : listed.audit().inWords())<small><bdi>${texts.said(phrase)}</bdi></small>@endfor
