@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.state.file.ShownQuestion
@import io.landfall.bot.state.file.ShownState
@import io.landfall.bot.state.file.WaitReason
@import io.landfall.bot.page.file.FileOptions
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.report.ReportRequests
@import io.landfall.bot.report.Reports
@import io.landfall.bot.report.Standing
@import io.landfall.bot.text.Texts
@import io.landfall.contract.event.EventData.Document
@import io.landfall.totals.statement.ShownStatement
@import io.landfall.contract.internal.history.FileStatus
@import io.landfall.contract.ledger.RejectedLine
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param FileView file
@param String remark
@param FileOptions options
@param Optional<ShownQuestion> asked
@param long sharing
@param long unusual
@param List<FileView> generations
@param Optional<FileView> successor
@param List<Standing> reports
@param boolean offersReport
@template.layout(texts = texts, person = person, title = file.file().name(), assets = List.of("picture.js", "picture.css", "campaign.css"), content = @`
  @if(options.hasDataset())
    @template.dataset.tabs(texts = texts, dataset = file.file().dataset(), title = file.dataset(), current = "files", isBelow = true)
  @endif
  <h1><bdi>${file.file().name()}</bdi></h1>
  <p class="${file.state().word()}"><span class="state">${file.label(texts)}</span>@if(!file.sender().isEmpty()) · <bdi>${file.sender()}</bdi>@endif@if(file.bytes() > 0) · ${texts.bytes(file.bytes())}@endif</p>
  @if(file.runVerdict().isPresent())
    <section id="verdict" data-load="${file.counts() ? "/datasets/" + file.file().dataset() + "/runs/" + file.stored().key() : null}">
      @template.campaign.headline(texts = texts, verdict = file.verdictFor(texts))
    </section>
  @endif
  <div class="file-marks">@template.marks(texts = texts, file = file)</div>
  <%-- What is lost stands above the button that confirms the file. --%>
  !{boolean hasLoss = file.known().statement().flatMap(ShownStatement::loss).isPresent();}
  @if(hasLoss)
    @template.statement.ofFile(texts = texts, person = person, file = file)
  @endif
  @if(asked.isPresent())
    @template.question(texts = texts, textColumns = file.textColumns(), asked = asked.get())
    @if(sharing > 1)
      <p><a href="/questions">${texts.get("question.shared", sharing)}</a></p>
    @endif
  @elseif(file.known().needsConfirmation())
    @template.unusual(texts = texts, file = file, inDataset = unusual)
  @elseif(!file.message().isEmpty())
    <p class="message">${file.state().is(ShownState.WAITING, ShownState.PROPOSED) ? texts.get("waits-for") + " " : ""}${texts.said(file.message())}</p>
  @endif
  @if(!remark.isEmpty())
    <p class="message">${remark}</p>
  @endif
  @if(successor.isPresent())
    <p class="message"><a href="/files/${successor.get().file().key()}">${texts.get("successor", successor.get().file().generation())}</a>
      <span class="${successor.get().state().word()}"><span class="state">${successor.get().label(texts)}</span></span></p>
  @endif
  @if(successor.isEmpty() && file.is(FileStatus.REPLACED, FileStatus.LEFT_OUT, FileStatus.COPY_OF_WITHDRAWN))
    <p class="message">${texts.get("version.not-counting")}</p>
  @endif
  @if(file.isGone())
    <p class="actions"><button class="danger" data-post="/files/${file.file().key()}/withdraw" data-ask="${texts.get("withdraw.why")}">${texts.get("withdraw")}</button></p>
  @endif
  @if(file.state() == ShownState.PROPOSED)
    <p class="actions">
      <a class="button main" href="/datasets/${file.file().dataset()}">${texts.get("overview.remedy.REVIEW_PROPOSAL")}</a>
      <button data-post="/datasets/${file.file().dataset()}/accept">${texts.get("accept")}</button>
    </p>
  @endif
  @if(file.state() == ShownState.WAITING && file.known().waitsFor(WaitReason.NAME))
    <p class="actions">
      <button data-post="/files/${file.file().key()}/include">${texts.get("file.include")}</button>
    </p>
  @endif
  @if(successor.isEmpty())
    @template.editor.hints(texts = texts, file = file)
  @endif
  @template.options(texts = texts, file = file, options = options)
  <%-- A run shows its report and chart before how it was read. --%>
  !{boolean isCharted = file.runVerdict().isPresent() && file.counts() && file.rows().stored() > 0;}
  !{gg.jte.Content reading = @`
    @if(file.known().statement().isPresent())
      @if(!hasLoss)@template.statement.ofFile(texts = texts, person = person, file = file)@endif
    @elseif(file.rows().read() > 0)
      !{String rows = "/datasets/" + file.file().dataset() + "/rows?version=" + file.stored().key();}
      <dl class="numbers">
        <div><dt>${texts.get("read")}</dt><dd>${texts.number(file.rows().read())}</dd></div>
        <div><dt>${texts.get(file.is(FileStatus.LEFT_OUT) ? "not-counted" : "stored")}</dt><dd><a href="${file.counts() ? rows : null}">${texts.number(file.rows().stored())}</a></dd></div>
        <div class="${file.rows().quarantined() > 0 ? "partly" : ""}"><dt>${texts.get("rejected")}</dt><dd><a href="${file.counts() && file.rows().quarantined() > 0 ? rows + "&show=rejected" : null}">${texts.number(file.rows().quarantined())}</a></dd></div>
        @if(file.rows().skipped() > 0)
          <div><dt>${texts.get("skipped")}</dt><dd>${texts.number(file.rows().skipped())}</dd></div>
        @endif
      </dl>
    @endif
    @if(file.counts() && (file.known().statement().isEmpty() || !options.checks().open().isEmpty()))
      @template.checks(texts = texts, checks = options.checks(), hasStatement = file.known().statement().isPresent(), hasReasonsAbove = asked.isEmpty() && file.known().needsConfirmation())
    @endif
    @if(file.known().hasSheet() && asked.filter(question -> !question.isDoubt()).isEmpty())
      @template.sheet.offer(texts, file.file(), "file")
    @endif
    @if(!file.notes().isEmpty())
      <h2>${texts.get("notes")}</h2>
      <ul>
        @for(var note : file.notes())
          <li>${texts.said(note)}</li>
        @endfor
      </ul>
      @if(successor.isEmpty() && file.notes().stream().anyMatch(note -> note.code().startsWith("correction.note.")))
        <p><a href="/rejects/${file.file().dataset()}/${file.file().fileId()}">${texts.get("rejects.made")}</a></p>
      @endif
    @endif
  `;}
  @if(!isCharted)${reading}@endif
  @if(!file.rejects().isEmpty())
    <h2>${texts.get("why-rejected")}</h2>
    @if(generations.stream().filter(FileView::counts).limit(1).anyMatch(newest -> newest.file().equals(file.file())) || file.hasTooManyRejects())
      <p><a class="button" href="/rejects/${file.file().dataset()}/${file.file().fileId()}">${texts.get("rejects.correct")}</a></p>
    @endif
    <table>
      @for(FileView.Rejects rejects : file.rejects())
        <tr><td class="number">${texts.number(rejects.rows())}</td><td><bdi>${rejects.column()}</bdi></td><td>${texts.rule(rejects.rule())}</td></tr>
      @endfor
    </table>
    @if(!file.firstRejects().isEmpty())
      <ul>
        @for(RejectedLine row : file.firstRejects())
          <li>@if(!row.namesItsPlace())${texts.get("file.line", row.line())} @endif<bdi>${texts.said(row.coded())}</bdi></li>
        @endfor
      </ul>
    @endif
  @endif
  @if(!reports.isEmpty())
    <h2>${texts.get("report")}</h2>
    @for(Standing standing : reports)@template.outdated.mark(texts = texts, standing = standing)@endfor
    <p class="actions">
      @for(Reports.Made made : reports.stream().map(Standing::made).toList())
        @if(made.present().isEmpty())<span class="hint">${texts.get("gone.documents")}</span>@endif
        @for(Document document : made.present())
          <a class="button" href="/reports/${made.report().reportId()}/${document.kind()}">${document.kind().toUpperCase()}</a>
        @endfor
        @template.fields.link(texts = texts, person = person, report = made.report())
      @endfor
    </p>
  @endif
  @if(offersReport && file.known().countingRows() > 0)
    <form class="actions" data-send="/reports" data-then="/datasets/${file.file().dataset()}/reports">
      <input type="hidden" name="dataset" value="${file.file().dataset()}">
      <input type="hidden" name="files" value="${ReportRequests.pattern(file.file().name())}">
      <button>${texts.get("report.of-file")}</button>
    </form>
  @endif
  @if(file.counts() && file.rows().stored() > 0)
    @template.picture.section(texts = texts, dataset = file.file().dataset(), file = file.stored().key(), isRun = file.runVerdict().isPresent())
    @if(isCharted)${reading}@endif
    <section data-load="/rows/${file.file().dataset()}/${file.stored().fileId()}/${file.stored().generation()}">
      <h2>${texts.get("rows.first")}</h2>
      <p><a href="/rows/${file.file().dataset()}/${file.stored().fileId()}/${file.stored().generation()}">${texts.get("show")}</a></p>
    </section>
  @endif
  @if(generations.size() > 1 || file.known().kept().isPresent())
    @template.versions(texts = texts, file = file, generations = generations)
  @endif
  @if(file.state() == ShownState.WORKING)
    <p class="actions">
      <button class="danger" data-post="/files/${file.file().key()}/fail" data-ask="${texts.get("fail.why")}">${texts.get("fail")}</button>
    </p>
  @endif
  @if(successor.isEmpty() && file.known().status().isPresent() && !file.is(FileStatus.WITHDRAWN, FileStatus.EXPIRED, FileStatus.RENAMED, FileStatus.CORRECTION, FileStatus.COPY))
    <h2>${texts.get("actions")}</h2>
    @if(!options.senders().isEmpty() && file.counts())
      @template.sender(texts = texts, file = file, names = options.senders())
    @endif
    <p class="actions">
      @if(file.counts() || file.is(FileStatus.FAILED, FileStatus.WAITS))<button data-post="/files/${file.file().key()}/reprocess">${texts.get("reprocess")}</button>@endif
      @if(file.reading().answered())
        @for(String scope : List.of("file", "all"))
          <button data-post="/files/${file.file().key()}/answer/reopen-${scope}" data-then="/questions">${texts.get("question.reopen." + scope)}</button>
        @endfor
      @endif
      <button class="danger" data-post="/files/${file.file().key()}/withdraw" data-ask="${texts.get("withdraw.why")}">${texts.get("withdraw")}</button>
    </p>
    @if(file.known().kept().isPresent() && (file.counts() || file.is(FileStatus.WAITS)))
      @template.giveBack(texts = texts, version = file.known().kept().get().version())
    @endif
  @endif
  @if(!file.reading().lines().isEmpty() || !file.stages().isEmpty())
    <details id="details"><summary>${texts.get("file.details")}</summary>
      @if(!file.reading().lines().isEmpty())
        <h2>${texts.get("reading")}</h2>
        <ul>
          @for(var line : file.reading().lines())
            <li>${texts.said(line)}</li>
          @endfor
        </ul>
      @endif
      @if(!file.stages().isEmpty())
        <h2>${texts.get("stages")}</h2>
        <table>
          @for(FileView.Reached stage : file.stages())
            <tr><td>${texts.get(stage.stage())}</td><td><time datetime="${texts.iso(stage.at())}">${texts.iso(stage.at())}</time></td></tr>
          @endfor
        </table>
      @endif
    </details>
  @endif
`)
