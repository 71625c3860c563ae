@import gg.jte.Content
@import io.landfall.bot.text.Texts
@param Texts texts
@param String id
@param String value
@param Content content
@param boolean isOffered = true
<%-- One thing that a proposal says, which opens to its controls. Without a value, it says that there is none, if it is offered at all. --%>
<details class="sentence" id="${id}" hidden="${value.isEmpty() && !isOffered}">
  <summary>
    <span class="entered" hidden>${texts.get("proposal.says." + id)} <b><bdi></bdi></b></span>
    <span>@if(value.isEmpty())${texts.get("proposal.without." + id)}@else${texts.get("proposal.says." + id)} <b><bdi>${value}</bdi></b>@endif</span>
    <small class="senders">${texts.get(value.isEmpty() ? "proposal.set" : "proposal.change")}</small>
    <small class="outdated">${texts.get("proposal.changed")}</small>
  </summary>
  ${content}
</details>
