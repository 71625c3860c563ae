@import io.landfall.bot.text.Texts
@import io.landfall.totals.changes.ChangeWords
@import io.landfall.contract.internal.history.HeldChange
@import io.landfall.contract.internal.history.Version
@param Texts texts
@param String dataset
@param HeldChange held
!{String address = "/datasets/" + dataset + "/periods/held/" + held.number();}
<div class="question">
  <p class="text">
    ${texts.get("periods.held")}
    <bdi>${texts.said(ChangeWords.by(ChangeWords.action(held.cause()), held.cause().by()))}</bdi>
    @for(String name : held.versions().stream().map(Version::name).distinct().limit(3).toList())
      · <b><bdi>${name}</bdi></b>
    @endfor
  </p>
  <div class="answers senders">
    <div class="choice">
      <button class="main admins" data-post="${address}/accept">${texts.get("periods.accept")}</button>
      <span><bdi>${texts.said(held.effectInWords())}</bdi></span>
    </div>
    <div class="choice">
      <button data-post="${address}/undo">${texts.get("periods.undo")}</button>
      <span>${texts.get("periods.stays")}</span>
    </div>
  </div>
</div>
