@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.file.DigestFiles
@import io.landfall.bot.state.file.FileState
@import io.landfall.bot.page.overview.Card
@import io.landfall.bot.page.overview.Needs
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Role
@import java.util.List
@param Texts texts
@param Person person
@param boolean isNew
@param List<Needs> needs
@param List<String> proposals
@param List<Card> cards
@param List<FileState> working
@param List<DigestFiles.Progress> backlogs
@param Datasets datasets
@template.layout(texts = texts, person = person, title = texts.get("home.title"), assets = List.of("overview.css"), content = @`
  <div id="start" class="${isNew ? "invitation" : ""}">
    @if(isNew)
      <h1>${texts.get(person.role() == Role.VIEWER ? "home.empty" : "home.invitation")}</h1>
      <p class="senders">${texts.get("home.invitation.then")}</p>
    @else
      <h1 class="hidden">${texts.get("home.title")}</h1>
    @endif
    @template.upload(texts = texts, person = person, datasets = datasets)
    @if(isNew)
      <p class="links">
        ${texts.get("manual.guides")}
        <a href="/manual/start/offices">${texts.get("manual.offices")}</a>
        <a href="/manual/start/recording">${texts.get("manual.recording")}</a>
      </p>
    @endif
  </div>
  @template.deletion.undo(texts = texts, person = person, datasets = datasets)
  @for(var backlog : backlogs)
    @template.backlog(texts = texts, progress = backlog, title = datasets.title(backlog.files().dataset()))
  @endfor
  @if(backlogs.isEmpty() && !working.isEmpty())
    <p class="message" id="working"><a href="/files?show=working">${texts.get("group.WORKING")}</a>:
      <bdi>${String.join(", ", working.stream().map(state -> state.file().name()).toList())}</bdi> …</p>
  @endif
  !{long open = needs.stream().mapToLong(Needs::count).sum() + proposals.size();}
  <div id="desk">
    @if(!cards.isEmpty())
      <section id="cards">
        <div class="filter">
          <h2>${texts.get("datasets")}</h2>
          @if(open > 0)<a class="to-decide" href="#needs">${texts.get("home.decisions", open)}</a>@endif
        </div>
        <div class="dataset-cards">@for(Card card : cards)@template.home.card(texts, card)@endfor</div>
        <p class="links">
          <a href="/reports">${texts.get("home.all-reports")}</a>
          @if(person.seesAll())<a href="/tables">${texts.get("tables.question")}</a>@endif
        </p>
      </section>
    @endif
    @if(!isNew)
      @template.home.decisions(texts = texts, all = needs, isKnown = cards.stream().noneMatch(Card::isUncertain), namesDatasets = true, proposals = proposals)
    @endif
  </div>
`)
