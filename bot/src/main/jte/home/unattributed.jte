@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.page.overview.Needs
@import io.landfall.bot.text.Texts
@param Texts texts
@param Needs needs
@param boolean namesDataset
!{String home = "/datasets/" + needs.dataset();}
@for(FileView file : needs.withoutSender())
  <li class="unknown" data-key="unknown ${file.file().key()}">
    <div>@template.home.place(needs.dataset(), needs.title(), namesDataset)<a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a><small>${texts.get("overview.whose")}</small></div>
    <div class="remedies senders">
      @template.sender(texts = texts, file = file, names = needs.senders())
      <button class="quiet" data-post="/files/${file.file().key()}/dismiss">${texts.get("overview.dismiss")}</button>
    </div>
  </li>
@endfor
@if(needs.withoutSender().size() > 1)
  <li class="senders"><div class="remedies"><button data-post="${home}/attribute">${texts.get("overview.recognise")}</button></div></li>
@endif
