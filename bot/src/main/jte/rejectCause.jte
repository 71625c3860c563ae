@import io.landfall.bot.page.rejects.RejectsView
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Replacement
@import io.landfall.contract.ledger.RejectOverview.Cause
@import java.util.Optional
@param Texts texts
@param RejectsView view
@param Cause cause
!{gg.jte.Content lasting = @`<label class="senders"><input type="checkbox" name="lasting" value="true"> ${texts.get("rejects.lasting")}</label>`;}
<section class="cause" data-key="${cause.column()}:${cause.rule()}:${cause.proposals().size()}">
  <h2>@if(!cause.title().isEmpty())<bdi>${cause.title()}</bdi> – @endif${texts.rule(cause.rule())}
    <a href="${view.rowsOf(cause, Optional.empty())}">${texts.get("rejects.rows", cause.rows())}</a></h2>
  <p class="hint"><bdi>${texts.said(cause.example())}</bdi></p>
  @for(var proposal : cause.proposals())
    !{Replacement proposed = proposal.replacement();}
    <form class="proposal" data-send="${view.substitute(proposed)}">
      <p>@if(RejectsView.addsDigits(proposed))${texts.get("rejects.letter")} @endif<code>${proposed.text()}</code> → @if(proposed.by().isEmpty())<i>${texts.get("rejects.nothing")}</i>@else<code>${proposed.by()}</code>@endif
        @if(proposed.part())<small>${texts.get("rejects.example")} <bdi>${proposal.example()}</bdi> → <bdi>${proposed.applyTo(proposal.example()).orElseThrow()}</bdi></small>@endif</p>
      ${lasting}
      <button class="main senders">${texts.get("rejects.replace.in", proposal.rows())}</button>
    </form>
  @endfor
  @if(!cause.values().isEmpty())
    <details open="${cause.proposals().isEmpty()}">
      <summary>${texts.get("rejects.values")}</summary>
      @for(var value : cause.values())
        <form class="value" data-key="=${value.text()}" data-send="${view.substitute(cause)}">
          <input type="hidden" name="value" value="${value.text()}">
          <p>@if(value.text().isEmpty())<i>${texts.get("rejects.nothing")}</i>@else<code>${value.text()}</code>@endif
            <small><a href="${view.rowsOf(cause, Optional.of(value.text()))}">${value.rows() == 1 ? texts.get("rejects.line", texts.said(value.first().inWords())) : texts.get("rejects.rows", value.rows())}</a></small></p>
          <label class="senders">${texts.get("rejects.by")} <input type="text" name="by" size="14" maxlength="${Replacement.MAX_LENGTH}" placeholder="${texts.get("rejects.nothing")}" autocomplete="off"></label>
          ${lasting}
          <span class="actions senders"><button>${texts.get("rejects.replace")}</button>
            <button type="button" class="danger" data-post="${view.drop(cause, Optional.of(value.text()))}" data-ask="${texts.get("rejects.drop.why", value.rows())}">${texts.get("rejects.drop")}</button></span>
        </form>
      @endfor
      !{long others = cause.rows() - cause.values().stream().mapToLong(each -> each.rows()).sum();}
      @if(others > 0)
        <p class="hint">${texts.get("rejects.values.more", others)}</p>
      @endif
    </details>
  @endif
  @if(!cause.values().isEmpty() && cause.rows() > 1 && !cause.rule().equals("required"))
    <details class="part senders">
      <summary>${texts.get("rejects.part")}</summary>
      <form data-send="${view.substitute(cause)}&amp;part=true">
        <label>${texts.get("rejects.find")} <input type="text" name="value" size="14" maxlength="${Replacement.MAX_LENGTH}" required autocomplete="off"></label>
        <label>${texts.get("rejects.by")} <input type="text" name="by" size="14" maxlength="${Replacement.MAX_LENGTH}" placeholder="${texts.get("rejects.nothing")}" autocomplete="off"></label>
        ${lasting}
        <button>${texts.get("rejects.replace")}</button>
      </form>
    </details>
  @endif
  @if(cause.values().isEmpty() || cause.values().get(0).rows() < cause.rows())
    <p><button class="danger" data-post="${view.drop(cause, Optional.empty())}" data-ask="${texts.get("rejects.drop.why", cause.rows())}">${texts.get("rejects.drop.all", cause.rows())}</button></p>
  @endif
</section>
