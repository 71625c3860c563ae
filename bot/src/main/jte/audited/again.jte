@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.upgrade.audit.AuditList
@import io.landfall.contract.internal.upgrade.audit.LateAudit
@param Texts texts
@param AuditList list
@param LateAudit.Group group
!{boolean isLost = group == LateAudit.Group.LOST; long count = list.readable(group);}
@if(count > 0 && group != LateAudit.Group.UNAUDITED)
  <form class="actions senders" data-send="/datasets/${list.dataset()}/reprocess">
    <button class="${isLost ? "main" : null}" name="${isLost ? "lostLines" : "answeredLines"}" value="true">${texts.get("audited.again." + group, count)}</button>
  </form>
@endif
