@import io.landfall.bot.page.contracts.EditorForm
@import io.landfall.bot.page.contracts.ShownHeaders
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.page.sheet.SheetSource
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.event.EventData.Dataset
@import io.landfall.contract.ledger.RejectedLine
@import io.landfall.contract.message.Phrases
@import io.landfall.contract.store.ProposedContract
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param ProposedContract proposed
@param EditorForm form
@param List<Dataset> datasets
@param Optional<DatasetContract> similar
!{DatasetContract contract = form.values().contract(); var survey = proposed.survey();}
@template.layout(texts = texts, person = person, title = contract.title(), assets = List.of("editor.js", "editor.css"), content = @`
  <div class="heading">
    <h1><bdi>${contract.title()}</bdi></h1>
    <p class="proposed"><span class="state">${texts.get("state.proposed")}</span>
      @if(proposed.paths().size() == 1)
        ${texts.get("proposal.accepts", proposed.passing(), proposed.rows())}
      @else
        ${texts.get("proposal.files", proposed.paths().size())}
      @endif
      @if(survey.isPresent() && !survey.get().otherKinds().isEmpty())
        <a href="/datasets"><bdi>${texts.get("proposal.other-kinds", String.join(", ", survey.get().otherKinds()))}</bdi></a>
      @endif
    </p>
  </div>
  @if(similar.isPresent())
    <p id="similar" class="message senders">${texts.get("proposal.similar")}
      <a href="/datasets/${proposed.dataset()}/match?into=${similar.get().dataset()}"><bdi>${texts.get("editor.join", similar.get().title())}</bdi></a></p>
  @endif
  <div class="heading">
    <h2>${texts.get("proposal.rows")}@if(proposed.paths().size() > 1) <small><bdi>${proposed.source()}</bdi></small>@endif</h2>
    <a class="senders" href="/files/${SheetSource.fileOf(proposed).key()}/sheet">${texts.get("sheet.open")}</a>
  </div>
  @template.table(texts = texts, sample = proposed.sample(), titles = contract::titleOf, isFraction = contract.reading()::isFraction, isBrief = true)
  <div class="survey" data-proposal="${contract.sha256()}">
    <div id="gives-rows">
      @if(survey.isPresent())@template.editor.forecast(texts, contract, survey.get(), form.isRecording())@endif
      @if(!proposed.rejects().isEmpty())
        <details id="rejected"><summary>${texts.get("proposal.rejects")}@if(proposed.paths().size() > 1) <small><bdi>${proposed.source()}</bdi></small>@endif</summary>
          <ul>
            @for(RejectedLine row : proposed.rejects())
              <li>@if(!row.namesItsPlace())${texts.get("file.line", row.line())} @endif<bdi>${texts.said(row.coded())}</bdi></li>
            @endfor
          </ul>
        </details>
      @endif
    </div>
    <div id="understood">
      <h2>${texts.get("proposal.understood")}</h2>
      @if(survey.isPresent() && survey.get().warning().isPresent())<p class="message warning"><bdi>${texts.said(survey.get().warning().get())}</bdi></p>@endif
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
          @if(proposed.answered() < proposed.questions().size())@template.sheet.offer(texts, SheetSource.fileOf(proposed), "question")@endif
        </form>
      @endif
      @template.editor.understood(texts, form)
      @if(survey.isPresent() && survey.get().headers().isPresent())
        !{ShownHeaders headers = new ShownHeaders(contract, survey.get().headers().get(), true);}
        @if(!headers.changing().isEmpty())
          @template.editor.sentence(texts = texts, id = "matches", value = texts.said(Phrases.first(headers.changing().stream().map(each -> "«" + each.header() + "»").toList(), 4)), content = @`
            <form id="headers" class="proposed-headers" data-key="${contract.sha256()}" data-send="/datasets/${proposed.dataset()}/propose">
              <p class="hint">${texts.get("editor.headers.proposed")}</p>
              @template.editor.headers(texts, headers)
            </form>
          `)
        @endif
      @endif
    </div>
  </div>
  <div id="decision" class="bar decide senders">
    <form id="accept" class="fields decide" data-send="/datasets/${proposed.dataset()}/accept" data-then="${proposed.source().contains("/") ? "/datasets/" + proposed.dataset() + "/files" : "/files"}#accepted"
      data-confirm="${proposed.answered() < proposed.questions().size() ? texts.get("proposal.open") : ""}">
      <label>${texts.get("editor.title")}<input type="text" name="title" value="${contract.title()}" required maxlength="200" autocomplete="off"></label>
      <button class="main">${texts.get("accept")}</button>
    </form>
    <form id="discard" data-send="/datasets/${proposed.dataset()}/discard" data-then="/" data-confirm="${texts.get("proposal.discard.confirm")}">
      <button class="danger">${texts.get("proposal.discard")}</button>
    </form>
    <span id="unsaved" data-keep hidden>
      <button id="save" form="editor">${texts.get("proposal.apply")}</button>
      <a class="button" href="/datasets/${contract.dataset()}">${texts.get("editor.cancel")}</a>
    </span>
  </div>
  @if(!datasets.isEmpty())
    <details id="elsewhere" class="senders"><summary>${texts.get("editor.existing")}</summary>
      <form id="existing" class="fields decide" action="/datasets/${proposed.dataset()}/match">
        <label>${texts.get("upload.dataset")}<select name="into">
          @for(Dataset other : datasets)
            <option value="${other.dataset()}">${other.title().isEmpty() ? other.dataset() : other.title()}</option>
          @endfor
        </select></label>
        <button>${texts.get("editor.match")}</button>
      </form>
    </details>
  @endif
  <details id="more"><summary>${texts.get("proposal.more")}</summary>
    @template.table(texts = texts, sample = proposed.sample(), titles = contract::titleOf, isFraction = contract.reading()::isFraction)
    <h2>${texts.get("columns")}</h2>
    @template.columns(texts = texts, values = form.values())
    @if(!proposed.edits().isEmpty() || (survey.isPresent() && !survey.get().matches().isEmpty()))
      <p><button data-post="/datasets/${proposed.dataset()}/revert">${texts.get("editor.undo.all")}</button></p>
    @endif
    <details class="senders"><summary>${texts.get("editor.sql-names")}</summary>
      <div class="fields">
        @for(var column : contract.columns())
          <form data-send="/datasets/${proposed.dataset()}/propose">
            <input type="hidden" name="column" value="${column.name()}">
            <label><bdi>${column.title()}</bdi><input name="name" value="${column.name()}" required pattern="[a-z][a-z0-9_]{0,63}" maxlength="64"
              autocomplete="off" title="${texts.get("column.name")}" data-submit></label>
          </form>
        @endfor
      </div>
    </details>
    <details><summary>${texts.get("file.details")}</summary><pre>${proposed.yaml()}</pre></details>
  </details>
`)
