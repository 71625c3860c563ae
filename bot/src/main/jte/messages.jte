@import io.landfall.bot.page.contracts.MessagePages.Message
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.source.TopicSource
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param DatasetContract contract
@param TopicSource topic
@param Optional<List<Message>> messages
@template.layout(texts = texts, person = person, title = texts.get("topic.newest"), content = @`
  @template.dataset.tabs(texts = texts, dataset = contract.dataset(), title = contract.title(), current = "settings", isBelow = true)
  <h1>${texts.get("topic.newest")}</h1>
  @if(messages.isEmpty())
    <p class="message failed">${texts.get("topic.silent")}</p>
  @elseif(messages.get().isEmpty())
    <p class="message">${texts.get("topic.none", topic.topic())}</p>
  @else
    <p>${texts.get("topic.place", topic.topic())}
      @if(topic.registry().isPresent())
        ${texts.get("topic.avro")}
      @endif
      @if(topic.window().isPresent())
        ${texts.get("topic.figures", topic.window().get().topic())}
      @endif
    </p>
    @for(Message message : messages.get())
      <p class="hint"><time datetime="${texts.iso(message.at())}">${texts.iso(message.at())}</time> · ${message.partition()}/${message.offset()}</p>
      <pre>${message.text()}</pre>
    @endfor
  @endif
`)
