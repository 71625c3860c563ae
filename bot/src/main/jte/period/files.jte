@import io.landfall.bot.state.file.ShownQuestion
@import io.landfall.bot.state.file.TextColumns
@import io.landfall.bot.page.period.PeriodPages
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.internal.history.Version
@import java.util.List
@import java.util.Map
@import java.util.Optional
@param Texts texts
@param DatasetContract contract
@param List<Version> files
@param Map<String, ShownQuestion> questions
@for(Version version : files.stream().limit(PeriodPages.MAX_FILES).toList())
  <li data-key="${version.id()}">
    <a href="/datasets/${contract.dataset()}/files/${version.path()}"><bdi>${version.name()}</bdi></a>
    <small>@if(!version.sender().isEmpty())<bdi>${contract.senders().nameOf(version.sender())}</bdi> · @endif${texts.get("overview.rows", version.stored().rows())}</small>
    @if(version.stored().rejected() > 0)<b>${texts.get("periods.rejected", version.stored().rejected())}</b>@endif
    @if(version.stored().unusual())<b>${texts.get("periods.unusual")}</b>@endif
    @if(questions.containsKey(version.id()))
      @template.question(texts = texts, textColumns = TextColumns.of(Optional.of(contract)), asked = questions.get(version.id()))
    @elseif(version.decision().doubt().isPresent())
      <b>${texts.get("periods.asks")}</b>
    @endif
    @template.giveBack(texts = texts, version = version)
  </li>
@endfor
@if(files.size() > PeriodPages.MAX_FILES)
  <li><a href="/datasets/${contract.dataset()}/files">${texts.get("changes.more", files.size() - PeriodPages.MAX_FILES)}</a></li>
@endif
