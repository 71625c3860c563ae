@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.file.ShownQuestion
@import io.landfall.bot.state.file.TextColumns
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.layout.FileRef
@import java.util.List
@param Texts texts
@param Person person
@param List<ShownQuestion> questions
@param Datasets datasets
@template.layout(texts = texts, person = person, title = texts.get("questions"), content = @`
  <h1>${texts.get("questions")}</h1>
  @if(questions.isEmpty())
    <p class="empty">${texts.get("questions.none")}</p>
  @endif
  @for(ShownQuestion asked : questions)
    <h2><bdi>${datasets.title(asked.file().dataset())}</bdi>: ${texts.get("questions.waiting", asked.count())}</h2>
    <p class="names">
      @for(FileRef file : asked.files())
        <a href="/files/${file.key()}"><bdi>${file.name()}</bdi></a>
      @endfor
      @if(asked.count() > asked.files().size())${texts.get("more", asked.count() - asked.files().size())}@endif
    </p>
    @template.question(texts = texts, textColumns = TextColumns.of(datasets.contract(asked.file().dataset())), asked = asked)
  @endfor
`)
