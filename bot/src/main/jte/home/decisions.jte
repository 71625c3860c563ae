@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.state.file.ShownState
@import io.landfall.bot.page.overview.Needs
@import io.landfall.bot.text.Texts
@import java.util.Comparator
@import java.util.List
@param Texts texts
@param List<Needs> all
@param boolean isKnown
@param boolean namesDatasets = false
@param List<String> proposals = List.of()
!{long count = all.stream().mapToLong(Needs::count).sum() + proposals.size(); List<FileView> undecided = all.stream().flatMap(needs -> needs.undecided().stream()).toList();}
!{var files = all.stream().flatMap(needs -> needs.files().stream()).sorted(Comparator.comparing(Needs.AboutFiles::file, Needs.BY_EFFECT)).toList();}
<%-- By their effect, over all datasets: closed periods, whole files, missing files, rejected rows, and last what changes no total. --%>
<section id="needs">
  @if(count > 0)
    <h2>${texts.get("home.decisions", count)}</h2>
    <ul class="decisions panel">
      @for(String dataset : proposals)
        <li class="proposed" data-key="proposal ${dataset}">
          <div><b>${dataset}</b> <span class="state">${texts.get("state.proposed")}</span></div>
          <div class="remedies"><a class="button main" href="/datasets/${dataset}">${texts.get("overview.remedy.REVIEW_PROPOSAL")}</a></div>
        </li>
      @endfor
      @for(Needs needs : all)
        @for(var held : needs.held())
          <li class="held" data-key="held ${needs.dataset()} ${held.number()}"><div>
            @template.home.place(needs.dataset(), needs.title(), namesDatasets)
            @template.period.held(texts = texts, dataset = needs.dataset(), held = held)
          </div></li>
        @endfor
      @endfor
      @for(Needs needs : all)@if(needs.hasAuditedFiles())@template.audited.decision(texts, needs, namesDatasets)@endif@endfor
      @for(var each : files)@if(each.file().state() != ShownState.PARTLY)@template.home.files(texts, each, namesDatasets)@endif@endfor
      @for(Needs needs : all)@template.home.late(texts, needs, namesDatasets)@endfor
      @for(var each : files)@if(each.file().state() == ShownState.PARTLY)@template.home.files(texts, each, namesDatasets)@endif@endfor
      @for(Needs needs : all)
        @if(needs.moreFiles() > 0)
          <li><div>
            @template.home.place(needs.dataset(), needs.title(), namesDatasets)
            <a href="/datasets/${needs.dataset()}/files?show=attention">${texts.get("overview.all-files", needs.fileCount())}</a>
          </div></li>
        @endif
        @template.home.unattributed(texts, needs, namesDatasets)
      @endfor
    </ul>
  @elseif(isKnown && undecided.isEmpty())
    <p class="hint">${texts.get("overview.nothing")}</p>
  @endif
  @if(!undecided.isEmpty())
    <p class="hint names">${texts.get("version.undecided")}
      @for(FileView file : undecided)<a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a> @endfor
    </p>
  @endif
</section>
