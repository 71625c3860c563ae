@import io.landfall.bot.file.FileView
@import io.landfall.bot.file.ShownQuestion
@import io.landfall.bot.overview.Needs
@import io.landfall.bot.overview.OverviewTable
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import java.time.LocalDate
@import java.util.List
@import java.util.Optional
@param Texts texts
@param DatasetContract contract
@param Optional<OverviewTable> shown
@param Needs needs
!{String home = "/datasets/" + contract.dataset(); List<String> late = contract.senders().expected().stream().filter(sender -> shown.isPresent() && !shown.get().grid().missing(sender).isEmpty()).toList();}
<section id="needs">
  @if(!needs.isEmpty() || !late.isEmpty())
    <h2>${texts.get("group.ATTENTION")}</h2>
    <ul>
      @for(FileView file : needs.files())
        <li class="${file.state().word()}" data-key="${file.file().key()}">
          <div><a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a> @template.standing(texts = texts, file = file)</div>
          @if(file.known().doubt().isPresent())
            @template.answers(texts = texts, asked = ShownQuestion.of(file.known()).orElseThrow())
          @else
            @template.remedies(texts = texts, file = file, dismissed = false)
          @endif
        </li>
      @endfor
      @if(needs.fileCount() > needs.files().size())
        <li><a href="/?show=attention&amp;dataset=${contract.dataset()}">${texts.get("overview.all-files", needs.fileCount())}</a></li>
      @endif
      @for(String sender : late)
        !{List<LocalDate> periods = shown.get().grid().missing(sender); List<String> titles = periods.stream().map(period -> shown.get().title(period, texts)).toList();}
        <li class="late" data-key="late ${sender}">
          <div><b><bdi>${sender}</bdi></b>: ${texts.get("overview.no-file", String.join(", ", titles))}</div>
          <form class="remedies senders" data-send="${home}/excuse">
            <label class="button">${texts.get("overview.send")}<input type="file" data-put="/inbox/${contract.dataset()}" data-sender="${sender}" data-sent="${texts.get("upload.sent")}"></label>
            <input type="hidden" name="sender" value="${sender}">
            <input type="hidden" name="from" value="${periods.get(periods.size() - 1).toString()}">
            <button>${periods.size() == 1 ? texts.get("overview.excuse") : texts.get("overview.excuse-one", titles.get(titles.size() - 1))}</button>
            @if(periods.size() > 1)<button name="to" value="${periods.get(0).toString()}">${texts.get("overview.excuse-all")}</button>@endif
          </form>
        </li>
      @endfor
      @for(var alarm : needs.incomplete().entrySet())
        <li class="late" data-key="${alarm.getKey().toString()}">
          <div><b>${texts.day(alarm.getKey())}</b>: <bdi>${texts.said(alarm.getValue())}</bdi></div>
          <form class="remedies senders" data-send="${home}/excuse">
            <label class="button">${texts.get("overview.send")}<input type="file" multiple data-put="/inbox/${contract.dataset()}" data-sent="${texts.get("upload.sent")}"></label>
            <button name="from" value="${alarm.getKey().toString()}">${texts.get("overview.excuse")}</button>
          </form>
        </li>
      @endfor
      @for(FileView file : needs.withoutSender())
        <li class="unknown" data-key="unknown ${file.file().key()}">
          <div><a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a><small>${texts.get("overview.whose")}</small></div>
          <div class="remedies senders">
            @template.sender(texts = texts, file = file, names = contract.senders().names())
            <button class="quiet" data-post="/files/${file.file().key()}/dismiss">${texts.get("overview.dismiss")}</button>
          </div>
        </li>
      @endfor
      @if(needs.withoutSender().size() > 1)
        <li class="senders"><div class="remedies"><button data-post="${home}/attribute">${texts.get("overview.recognise")}</button></div></li>
      @endif
    </ul>
  @elseif(shown.isPresent() && needs.undecided().isEmpty())
    <p class="hint">${texts.get("overview.nothing")}</p>
  @endif
  @if(!needs.undecided().isEmpty())
    <p class="message warning names">${texts.get("version.undecided")}
      @for(FileView file : needs.undecided())<a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a> @endfor
    </p>
  @endif
</section>
