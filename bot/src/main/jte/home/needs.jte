@import io.landfall.bot.file.FileView
@import io.landfall.bot.overview.Needs
@import io.landfall.bot.text.Texts
@import io.landfall.contract.layout.Layout
@import java.time.LocalDate
@import java.util.List
@param Texts texts
@param Needs needs
@param boolean namesDataset
!{String home = "/datasets/" + needs.dataset();}
!{gg.jte.Content place = @`@if(namesDataset && !needs.dataset().equals(Layout.NO_DATASET))<small class="place"><bdi>${needs.title()}</bdi></small>@endif`;}
@for(var held : needs.held())
  <li class="held" data-key="held ${needs.dataset()} ${held.number()}"><div>${place}@template.period.held(texts = texts, dataset = needs.dataset(), held = held)</div></li>
@endfor
@for(Needs.AboutFiles decision : needs.files())@template.home.files(texts, decision, place)@endfor
@if(needs.moreFiles() > 0)
  <li><div>${place}<a href="${home}/files?show=attention">${texts.get("overview.all-files", needs.fileCount())}</a></div></li>
@endif
@for(String sender : needs.late())
  !{List<LocalDate> periods = needs.table().get().grid().missing(sender); List<String> titles = periods.stream().map(period -> needs.table().get().title(period, texts)).toList();}
  <li class="late" data-key="late ${needs.dataset()} ${sender}">
    <div>${place}<b><bdi>${sender}</bdi></b>: ${texts.get("overview.no-file", String.join(", ", titles))}<small>${texts.get("home.effect.missing")}
      ${needs.uncounted(sender).map(file -> texts.get("home.effect.uncounted", file.file().name())).orElse("")}</small></div>
    <form class="remedies senders" data-send="${home}/excuse">
      <label class="button">${texts.get("overview.send")}<input type="file" data-put="/inbox/${needs.dataset()}" data-sender="${sender}" data-sent="${texts.get("upload.sent")}"></label>
      <input type="hidden" name="sender" value="${sender}">
      <input type="hidden" name="from" value="${periods.get(periods.size() - 1).toString()}">
      <button>${periods.size() == 1 ? texts.get("overview.excuse") : texts.get("overview.excuse-one", titles.get(titles.size() - 1))}</button>
      @if(periods.size() > 1)<button name="to" value="${periods.get(0).toString()}">${texts.get("overview.excuse-all")}</button>@endif
    </form>
  </li>
@endfor
@for(var alarm : needs.incomplete().entrySet())
  <li class="late" data-key="${needs.dataset()} ${alarm.getKey().toString()}">
    <div>${place}<b>${texts.day(alarm.getKey())}</b>: <bdi>${texts.said(alarm.getValue())}</bdi><small>${texts.get("home.effect.missing")}</small></div>
    <form class="remedies senders" data-send="${home}/excuse">
      <label class="button">${texts.get("overview.send")}<input type="file" multiple data-put="/inbox/${needs.dataset()}" data-sent="${texts.get("upload.sent")}"></label>
      <button name="from" value="${alarm.getKey().toString()}">${texts.get("overview.excuse")}</button>
    </form>
  </li>
@endfor
@for(FileView file : needs.withoutSender())
  <li class="unknown" data-key="unknown ${file.file().key()}">
    <div>${place}<a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a><small>${texts.get("overview.whose")}</small></div>
    <div class="remedies senders">
      @template.sender(texts = texts, file = file, names = needs.senders())
      <button class="quiet" data-post="/files/${file.file().key()}/dismiss">${texts.get("overview.dismiss")}</button>
    </div>
  </li>
@endfor
@if(needs.withoutSender().size() > 1)
  <li class="senders"><div class="remedies"><button data-post="${home}/attribute">${texts.get("overview.recognise")}</button></div></li>
@endif
