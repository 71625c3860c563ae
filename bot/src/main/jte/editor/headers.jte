@import io.landfall.bot.page.contracts.ShownHeaders
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.internal.columns.ColumnChoices
@import io.landfall.contract.internal.columns.HeaderTimeline
@import java.util.List
@param Texts texts
@param ShownHeaders shown
!{List<HeaderTimeline.Period> periods = shown.timeline().periods();}
@if(!shown.changing().isEmpty())
  <div class="wide" tabindex="0" role="region" aria-label="${texts.get("editor.headers")}">
    <table>
      <thead>
        <tr>
          <th scope="col">${texts.get("editor.headers.header")}</th>
          <th scope="col">${texts.get("editor.headers.column")}</th>
          @for(HeaderTimeline.Period period : periods)
            <th scope="col" class="period">${ShownHeaders.days(period, texts)}@if(period.waiting() > 0)<small>${texts.get("questions.waiting", period.waiting())}</small>@endif</th>
          @endfor
        </tr>
      </thead>
      <tbody>
        @for(HeaderTimeline.Spelling spelling : shown.changing())
          <tr class="${spelling.open() && !shown.isProposal() ? "open" : ""}">
            <td><bdi>${spelling.header()}</bdi><small><bdi>${String.join(" · ", spelling.values())}</bdi></small></td>
            <td>
              @if(spelling.open())
                <select name="${ShownHeaders.field(spelling)}" aria-label="${spelling.header()}" data-submit="${shown.isProposal() ? "true" : null}">
                  @for(Column column : shown.candidates(spelling))
                    <option value="${column.name()}" selected="${column.name().equals(spelling.column())}">${column.title()}</option>
                  @endfor
                  <option value="${ColumnChoices.ADD}" selected="${spelling.column().equals(ColumnChoices.ADD)}">${texts.get("editor.headers.new")}</option>
                  @if(!shown.isProposal())<option value="${ColumnChoices.LEAVE_OUT}">${texts.get("editor.match.leave")}</option>@endif
                </select>
              @else
                <bdi>${spelling.column().equals(ColumnChoices.LEAVE_OUT) ? texts.get("editor.headers.left-out") : shown.contract().titleOf(spelling.column())}</bdi>
              @endif
            </td>
            @for(int period = 0; period < periods.size(); period++)
              <td class="period">@if(spelling.periods().contains(period))<span class="present" role="img" aria-label="${texts.get("editor.headers.present")}"></span>@endif</td>
            @endfor
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
@endif
@if(!shown.steady().isEmpty())
  <p class="hint">${texts.get("editor.headers.steady")} <bdi>${String.join(", ", shown.steady())}</bdi></p>
@endif
