@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.layout.FileRef
@import io.landfall.contract.ledger.TableSample
@import java.util.Optional
@param Texts texts
@param Person person
@param Optional<TableSample> sample
@param String message
@param Datasets datasets
@param FileRef file
!{var contract = datasets.contract(file.dataset());}
@template.layout(texts = texts, person = person, title = texts.get("rows.first"), content = @`
  <h2>${texts.get("rows.first")}</h2>
  @if(sample.isPresent())
    @template.table(texts = texts, sample = sample.get(), titles = datasets.columnTitles(file.dataset()), isFraction = name -> contract.isPresent() && contract.get().reading().isFraction(name))
  @else
    @template.pending(texts = texts, message = message)
  @endif
`)
