@import io.landfall.bot.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.ledger.TableSample
@import java.util.Optional
@import java.util.function.Predicate
@import java.util.function.UnaryOperator
@param Texts texts
@param Person person
@param Optional<TableSample> sample
@param String message
@param UnaryOperator<String> titles
@param Predicate<String> isFraction
@template.layout(texts = texts, person = person, title = texts.get("rows.first"), content = @`
  <h2>${texts.get("rows.first")}</h2>
  @if(sample.isPresent())
    @template.table(texts = texts, sample = sample.get(), titles = titles, isFraction = isFraction)
  @else
    @template.pending(texts = texts, message = message)
  @endif
`)
