@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.file.DigestFiles
@import io.landfall.bot.state.file.FileGroup
@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.state.file.Verdict
@import io.landfall.bot.page.file.FileList
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.layout.Layout
@import java.util.List
@import java.util.Map
@param Texts texts
@param Person person
@param List<FileView> files
@param FileList list
@param List<DigestFiles.Progress> backlogs
@param Map<String, Boolean> dismissals
@param Map<FileGroup, Integer> counts
@param Map<String, String> arrived
@param Datasets datasets
!{boolean isTab = datasets.named(list.dataset()).isPresent();}
@template.layout(texts = texts, person = person, title = isTab ? datasets.title(list.dataset()) : texts.get("files"), content = @`
  @if(isTab)
    @template.dataset.tabs(texts = texts, dataset = list.dataset(), title = datasets.title(list.dataset()), current = "files")
  @else
    <h1 class="hidden">${texts.get("files")}</h1>
  @endif
  @template.upload(texts = texts, person = person, datasets = datasets, chosen = list.dataset())
  @for(var backlog : backlogs)
    @template.backlog(texts = texts, progress = backlog, title = datasets.title(backlog.files().dataset()))
  @endfor
  <div class="filter">
    <nav class="groups" aria-label="${texts.get("groups")}">
      @for(FileGroup each : FileGroup.values())
        <a href="${list.address(each, 0)}" aria-current="${each == list.group() ? "page" : "false"}">${texts.get("group." + each.name())}
          <b>${texts.number(counts.get(each))}</b></a>
      @endfor
    </nav>
    @if(isTab)
      <a href="/datasets/${list.dataset()}/history">${texts.get("changes.title")}</a>
    @elseif(arrived.size() > 1 || !list.dataset().isEmpty())
      <form method="get" action="/files">
        <input type="hidden" name="show" value="${list.group().name().toLowerCase()}">
        <label class="hidden" for="of">${texts.get("upload.dataset")}</label>
        <select id="of" name="dataset" data-submit>
          <option value="">${texts.get("all-datasets")}</option>
          @for(Map.Entry<String, String> dataset : arrived.entrySet())
            <option value="${dataset.getKey()}" selected="${dataset.getKey().equals(list.dataset())}">${dataset.getValue()}</option>
          @endfor
        </select>
        <noscript><button>${texts.get("show")}</button></noscript>
      </form>
    @endif
  </div>
  <p id="accepted" class="message">${texts.get("proposal.accepted")}</p>
  @if(files.isEmpty())
    <p class="empty">${texts.get(list.group() == FileGroup.ALL && list.dataset().isEmpty() ? "no-files" : "none-here")}</p>
  @else
    <table class="files arrivals">
      <thead><tr>
        <th scope="col">${texts.get("file")}</th><th scope="col">${texts.get("state")}</th><th scope="col" class="number">${texts.get("stored")}</th>
        <th scope="col" class="number">${texts.get("rejected")}</th><th scope="col">${texts.get("stage.ARRIVED")}</th>
      </tr></thead>
      <tbody>
        @for(FileView file : files)
          <tr class="${file.state().word()}" data-key="${file.file().key()}">
            <td><a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a>@if(!file.file().dataset().equals(Layout.NO_DATASET))<small><a href="/datasets/${file.file().dataset()}">${file.dataset()}</a>@if(!file.sender().isEmpty()) · <bdi>${file.sender()}</bdi>@endif@if(file.known().is(Verdict.Role.EARLIER)) · ${texts.get("version", file.file().generation())}@endif</small>@endif</td>
            <td>@template.standing(texts = texts, file = file)
              @if(dismissals.containsKey(file.file().key()))
                @template.remedies(texts = texts, file = file, dismissed = dismissals.get(file.file().key()))
              @elseif(file.isGone())
                <div class="remedies senders"><button class="danger" data-post="/files/${file.file().key()}/withdraw" data-ask="${texts.get("withdraw.why")}">${texts.get("withdraw")}</button></div>
              @endif</td>
            <td class="number" data-label="${texts.get("stored")}">${file.counts() && file.rows().read() > 0 ? texts.number(file.rows().stored()) : ""}</td>
            <td class="number" data-label="${texts.get("rejected")}">${file.counts() && file.rows().quarantined() > 0 ? texts.number(file.rows().quarantined()) : ""}</td>
            <td>@if(file.known().arrivedAt().isPresent())<time datetime="${texts.iso(file.known().arrivedAt().get())}">${texts.iso(file.known().arrivedAt().get())}</time>@endif</td>
          </tr>
        @endfor
      </tbody>
    </table>
    <nav class="pages" aria-label="${texts.get("older")}">
      @if(list.from() > 0)<a href="${list.address(list.group(), 0)}">${texts.get("newest")}</a>@endif
      @if(list.next() > 0)<a href="${list.address(list.group(), list.next())}">${texts.get("older")}</a>@endif
    </nav>
  @endif
`)
