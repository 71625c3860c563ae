@import io.landfall.bot.page.contracts.ContractHistory.Change
@import io.landfall.bot.page.contracts.MessagePages
@import io.landfall.bot.page.contracts.RuleWords
@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.edit.Attributes
@import java.util.List
@param Texts texts
@param Person person
@param DatasetContract contract
@param String yaml
@param Attributes values
@param List<Change> history
@param boolean saved
@param boolean paused
!{boolean hasRuns = Datasets.hasRuns(contract); String home = "/datasets/" + contract.dataset();}
@template.layout(texts = texts, person = person, title = contract.title(), assets = List.of("editor.css"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "settings")
  @if(saved)
    @template.dataset.saved(texts = texts, dataset = contract.dataset(), action = hasRuns ? "campaign.again" : "editor.reprocess",
        then = hasRuns ? home : home + "/files", later = home)
  @endif
  <p class="links ${paused ? "waiting" : "stored"}"><span class="state">${texts.get(paused ? "dataset.paused" : "dataset.active")}</span>
    @if(!contract.senders().all().isEmpty())<a href="${home}/senders">${texts.get("deliveries.title")}</a>@endif
    <a href="${home}/tokens">${texts.get("home.tokens")}</a>
    <a href="${home}/forms">${texts.get("forms.page")}</a>
  </p>
  @if(RuleWords.source(contract, texts).isPresent())
    <p>${RuleWords.source(contract, texts).get()}
      @if(MessagePages.topic(contract).isPresent())<a class="senders" href="/datasets/${contract.dataset()}/messages">${texts.get("topic.newest")}</a>@endif</p>
  @endif
  <h2>${texts.get("columns")}</h2>
  @template.columns(texts = texts, values = values)
  <h2>${texts.get("history")}</h2>
  <ol class="history">
    @for(Change change : history)
      <li>
        <div><small><time datetime="${texts.iso(change.at())}">${texts.iso(change.at())}</time> · <bdi>${texts.author(change.by())}</bdi></small>
          @for(var line : change.lines())<div><bdi>${texts.said(line)}</bdi></div>@endfor</div>
        @if(change.before().filter(before -> !before.equals(contract.sha256())).isPresent())
          <form class="senders" data-send="/datasets/${contract.dataset()}/revert" data-then="/datasets/${contract.dataset()}?saved=true">
            <button name="contractSha256" value="${change.before().get()}">${texts.get(change.equals(history.get(0)) ? "editor.undo" : "editor.undo.since")}</button>
          </form>
        @endif
      </li>
    @endfor
  </ol>
  <h2>${texts.get("actions")}</h2>
  <p class="actions">
    <button data-post="/datasets/${contract.dataset()}/try">${texts.get("try")}</button>
    <button data-post="/datasets/${contract.dataset()}/reprocess">${texts.get("reprocess.older")}</button>
    @if(paused)
      <button class="admins" data-post="/datasets/${contract.dataset()}/resume">${texts.get("resume")}</button>
    @else
      <button class="admins" data-post="/datasets/${contract.dataset()}/pause" data-confirm="${texts.get("pause.sure")}">${texts.get("pause")}</button>
    @endif
    <a class="button admins" href="${home}/delete">${texts.get("deletion.title")}</a>
  </p>
  <details><summary>${texts.get("file.details")}</summary>
    <p>${contract.dataset()} · ${texts.get("version", contract.version())}</p>
    <pre>${yaml}</pre>
  </details>
`)
