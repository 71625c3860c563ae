@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.event.EventData.Dataset
@import java.util.List
@import java.util.stream.Stream
@param Texts texts
@param Person person
@param Datasets datasets
@param String chosen = ""
!{List<Dataset> offered = Stream.concat(datasets.seenBy(person).stream(), datasets.named(chosen).stream()).distinct().toList();}
<section id="drop" class="drop" aria-label="${texts.get("upload.choose")}" data-sent="${texts.get("upload.sent")}" data-failed="${texts.get("upload.failed")}"
  data-which="${texts.get("upload.which")}" data-create="${texts.get("upload.create")}" data-cancel="${texts.get("link.same.cancel")}">
  <label hidden="${offered.isEmpty()}">${texts.get("upload.dataset")}
    <select id="dataset">
      @if(person.seesAll() && !offered.isEmpty())<option value="?">${texts.get("upload.unchosen")}</option>@endif
      @if(person.seesAll())<option value="">${texts.get("upload.new")}</option>@endif
      @for(Dataset dataset : offered)
        <option value="${dataset.dataset()}" selected="${dataset.dataset().equals(chosen)}">${datasets.title(dataset.dataset())}</option>
      @endfor
    </select>
  </label>
  @for(Dataset dataset : offered)
    @if(!datasets.senders(dataset.dataset()).all().isEmpty())
      <label id="senders-of-${dataset.dataset()}" hidden>${texts.get("overview.sender")}
        <select>
          <option value="">${texts.get("overview.automatic")}</option>
          @for(String name : datasets.senders(dataset.dataset()).names())<option value="${name}">${name}</option>@endfor
        </select>
      </label>
    @endif
  @endfor
  <label class="button${offered.isEmpty() ? " main" : ""}">${texts.get("upload.choose")}<input id="chosen" type="file" multiple></label>
  <label class="button">${texts.get("upload.folder")}<input id="chosen-folder" type="file" webkitdirectory></label>
  <span class="hint">${texts.get("upload.drop")}</span>
</section>
