@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.totals.mark.FormMistakes
@import io.landfall.contract.message.Message
@import java.util.Optional
@param Texts texts
@param Person person
@param Optional<FormMistakes> refused
@template.layout(texts = texts, person = person, title = texts.get("forms.marks"), content = @`
  @if(refused.isPresent())
    <section id="mistakes" class="panel saved">
      <h2>${texts.get("forms.mistakes", refused.get().title())}</h2>
      <ol>
        @for(Message mistake : refused.get().mistakes())<li>${texts.said(mistake)}</li>@endfor
      </ol>
    </section>
  @endif
`)
