@import io.landfall.bot.page.overview.Needs
@import io.landfall.bot.text.Texts
@import java.time.LocalDate
@import java.util.List
@param Texts texts
@param Needs needs
@param boolean namesDataset
!{String home = "/datasets/" + needs.dataset();}
@for(String sender : needs.late())
  !{List<LocalDate> periods = needs.table().get().grid().missing(sender); List<String> titles = periods.stream().sorted().map(period -> needs.table().get().title(period, texts)).toList();}
  <li class="late" data-key="late ${needs.dataset()} ${sender}">
    <div>@template.home.place(needs.dataset(), needs.title(), namesDataset)<b><bdi>${sender}</bdi></b>: ${texts.get("overview.no-file", String.join(", ", titles))}<small>${texts.get("home.effect.missing")}
      ${needs.uncounted(sender).map(file -> texts.get("home.effect.uncounted", file.file().name())).orElse("")}</small></div>
    <form class="remedies senders" data-send="${home}/excuse">
      <label class="button">${texts.get("overview.send")}<input type="file" data-put="/inbox/${needs.dataset()}" data-sender="${sender}" data-sent="${texts.get("upload.sent")}"></label>
      <input type="hidden" name="sender" value="${sender}">
      <input type="hidden" name="from" value="${periods.get(periods.size() - 1).toString()}">
      <button>${periods.size() == 1 ? texts.get("overview.excuse") : texts.get("overview.excuse-one", titles.get(0))}</button>
      @if(periods.size() > 1)<button name="to" value="${periods.get(0).toString()}">${texts.get("overview.excuse-all")}</button>@endif
    </form>
  </li>
@endfor
@for(var alarm : needs.incomplete().entrySet())
  <li class="late" data-key="${needs.dataset()} ${alarm.getKey().toString()}">
    <div>@template.home.place(needs.dataset(), needs.title(), namesDataset)<b>${texts.day(alarm.getKey())}</b>: <bdi>${texts.said(alarm.getValue())}</bdi><small>${texts.get("home.effect.missing")}</small></div>
    <form class="remedies senders" data-send="${home}/excuse">
      <label class="button">${texts.get("overview.send")}<input type="file" multiple data-put="/inbox/${needs.dataset()}" data-sent="${texts.get("upload.sent")}"></label>
      <button name="from" value="${alarm.getKey().toString()}">${texts.get("overview.excuse")}</button>
    </form>
  </li>
@endfor
