@import io.landfall.bot.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.ledger.RejectedLine
@import io.landfall.contract.store.ProposedContract
@param Texts texts
@param Person person
@param ProposedContract proposed
@param DatasetContract contract
@template.layout(texts = texts, person = person, title = contract.title(), content = @`
  <p class="back"><a href="/datasets">${texts.get("datasets")}</a></p>
  <h1><bdi>${contract.title()}</bdi></h1>
  <p class="proposed"><span class="state">${texts.get("state.proposed")}</span>
    ${texts.get("proposal.accepts", proposed.passing(), proposed.rows())}</p>
  @if(!proposed.questions().isEmpty())
    <form class="questions" data-send="/datasets/${proposed.dataset()}/propose">
      <%-- One open question at a time, since the next may depend on its answer. --%>
      @for(int i = 0; i <= proposed.answered() && i < proposed.questions().size(); i++)
        !{ProposedContract.Question question = proposed.questions().get(i);}
        <label><span><bdi>${texts.said(question.coded())}</bdi></span>
          <select name="answer" data-submit>
            @if(i == proposed.answered())<option value="" selected>${texts.get("proposal.choose")}</option>@endif
            @for(int place = 0; place < question.answers().size(); place++)
              <option value="${place}" selected="${i < proposed.answered() && place == question.chosen()}">${texts.said(question.codedAnswers().get(place))}</option>
            @endfor
          </select></label>
      @endfor
    </form>
  @endif
  @if(!proposed.rejects().isEmpty())
    <h2>${texts.get("proposal.rejects")}</h2>
    <ul>
      @for(RejectedLine row : proposed.rejects())
        <li>@if(!row.namesItsPlace())${texts.get("file.line", row.line())} @endif<bdi>${texts.said(row.coded())}</bdi></li>
      @endfor
    </ul>
  @endif
  <h2>${texts.get("proposal.rows")}</h2>
  @template.table(texts = texts, sample = proposed.sample())
  <p class="actions"><button class="main" data-post="/datasets/${proposed.dataset()}/accept" data-confirm="${proposed.answered() < proposed.questions().size() ? texts.get("proposal.open") : ""}" data-then="/?dataset=${proposed.dataset()}">${texts.get("accept")}</button></p>
  <h2>${texts.get("columns")}</h2>
  @template.columns(texts = texts, contract = contract, rename = "/datasets/" + proposed.dataset() + "/propose")
  <details><summary>${texts.get("document")}</summary><pre>${proposed.yaml()}</pre></details>
`)
