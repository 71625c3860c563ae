@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.bot.page.server.Pages
@import java.util.List
@param Texts texts
@param Person person
@param String title
@param List<String> assets = java.util.List.of()
@param gg.jte.Content content
!{boolean isKnown = !person.equals(Person.ANONYMOUS);}
<!doctype html>
<html lang="${texts.language()}">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>${title} – Landfall</title>
  <link rel="icon" href="/assets/icon.svg">
  <link rel="stylesheet" href="/assets/page.css">
  @if(isKnown)<script src="/assets/page.js" defer></script>@endif
  @for(String asset : assets)
    @if(asset.endsWith(".css"))
      <link rel="stylesheet" href="/assets/${asset}">
    @else
      <script src="/assets/${asset}" defer></script>
    @endif
  @endfor
</head>
<body class="${person.role().word()}">
  <a class="skip" href="#content">${texts.get("skip")}</a>
  <header>
    <a class="brand" href="/">Landfall</a>
    <nav aria-label="${texts.get("pages")}">
      @for(String page : Pages.menu(person))
        !{String name = texts.get(page.equals("people") ? "account.people" : page.equals("home") ? "home.title" : page);}
        <a href="${page.equals("home") ? "/" : "/" + page}" aria-current="${title.equals(name) ? "page" : "false"}">${name}</a>
      @endfor
    </nav>
    @if(person.id() != 0)<a href="/account">${texts.get("account.own")}</a>@endif
    <form class="languages" method="${isKnown ? "post" : "get"}">
      @for(String language : Texts.LANGUAGES)
        <button formaction="${isKnown ? "/language/" + language : null}" name="language" value="${language}" lang="${language}" aria-label="${language}: ${texts.get("language." + language)}" aria-pressed="${language.equals(texts.language()) ? "true" : "false"}">${language}</button>
      @endfor
    </form>
  </header>
  <main id="content" tabindex="-1">
    ${content}
  </main>
  <p id="notice" role="status" data-no-reason="${texts.get("home.no-reason")}"
     data-too-large="${texts.get("transfer.too-large")}" data-logged-out="${texts.get("transfer.logged-out")}"
     data-missing="${texts.get("missing")}" data-no-answer="${texts.get("transfer.failed")}" hidden></p>
</body>
</html>
