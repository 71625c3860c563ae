@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.check.CheckList
@import io.landfall.contract.reading.Check
@param Texts texts
@param CheckList checks
@param boolean hasReasonsAbove
@param boolean hasStatement
<details id="checks">
  <summary class="${CheckList.word(checks.state())}"><span class="state">${texts.said(checks.title())}</span></summary>
  <table>
    @for(Check check : hasStatement ? checks.open() : checks.checks())
      <tr class="${CheckList.word(check.state())}">
        <td><span class="state">${texts.said(CheckList.called(check.state()))}</span></td>
        <td class="text">${texts.said(CheckList.claim(check.kind()))}
          @if(!check.detail().isEmpty() && !((hasReasonsAbove || check.kind() == Check.Kind.NOTHING_TWICE) && check.state() == Check.State.FAILS))
            <br><small><bdi>${texts.said(check.detail())}</bdi></small>
          @endif
        </td>
      </tr>
    @endfor
  </table>
</details>
