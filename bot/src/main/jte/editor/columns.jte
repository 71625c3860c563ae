@import io.landfall.bot.page.contracts.ShownHeaders
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param Optional<ShownHeaders> headers
@param String message
@template.layout(texts = texts, person = person, title = texts.get("editor.headers"), assets = List.of("editor.css"), content = @`
  <p class="back"><a href="/questions">${texts.get("questions")}</a></p>
  <h1>${texts.get("editor.headers")}@if(headers.isPresent()): <bdi>${headers.get().contract().title()}</bdi>@endif</h1>
  @if(headers.isEmpty())
    @template.pending(texts = texts, message = message)
  @else
    !{ShownHeaders shown = headers.get();}
    !{String dataset = shown.contract().dataset();}
    <p class="hint">${shown.waiting() > 0 ? texts.get("editor.headers.hint") : texts.get("editor.headers.settled")}</p>
    <form id="headers" data-keep="${shown.contract().sha256()}${shown.timeline().question()}" data-send="/datasets/${dataset}/columns" data-then="/datasets/${dataset}/files">
      <input type="hidden" name="question" value="${shown.timeline().question()}">
      <input type="hidden" name="choice" value="${shown.timeline().choice()}">
      @template.editor.headers(texts, shown)
      @if(shown.waiting() > 0)
        <p class="actions senders"><button class="main">${texts.get("editor.headers.apply", shown.waiting())}</button></p>
      @endif
    </form>
  @endif
`)
