@import io.landfall.bot.page.manual.ManualPage
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param Person person
@param ManualPage page
@param String html
@param boolean isTranslated
@template.layout(texts = texts, person = person, title = page.isContents() ? texts.get("manual") : page.title(), assets = List.of("manual.css"), content = @`
  <div class="manual">
    @if(!page.isContents())<a class="back" href="/manual">← ${texts.get("manual")}</a>@endif
    @if(!isTranslated)<p class="message">${texts.get("manual.only-english")}</p>@endif
    <%-- The text comes from the jar, and the renderer escapes any HTML in it. --%>
    <article lang="${page.language()}" data-keep>$unsafe{html}</article>
  </div>
`)
