@import io.landfall.bot.state.person.Person
@import io.landfall.bot.state.table.TablePages
@import io.landfall.bot.text.Texts
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param List<TablePages.Table> tables
@param String question
@param Optional<TablePages.Answer> answer
@param String message
@template.layout(texts = texts, person = person, title = texts.get("tables"), content = @`
  <h1>${texts.get("tables")}</h1>
  @if(!tables.isEmpty())
    <form class="ask" method="post" action="/tables/answer">
      <label for="question">${texts.get("tables.question")}</label>
      <textarea id="question" name="question" rows="4" spellcheck="false" autocapitalize="off" placeholder="SELECT …" required>${question}</textarea>
      <div class="actions">
        <button class="main">${texts.get("tables.ask")}</button>
        <button formaction="/tables/xlsx">${texts.get("tables.excel")}</button>
        <button formaction="/tables/csv">${texts.get("tables.csv")}</button>
      </div>
    </form>
  @endif
  @if(!message.isEmpty())
    <p class="message" role="alert">${message}</p>
  @endif
  @if(answer.isPresent())
    <h2>${texts.get("tables.rows", answer.get().rows().size())}@if(answer.get().isMore()) <small>${texts.get("tables.more")}</small>@endif</h2>
    @if(!answer.get().names().isEmpty())
      <div class="wide" tabindex="0" role="region" aria-label="${texts.get("tables.answer")}">
        <table class="sample">
          <thead><tr>
            @for(int i = 0; i < answer.get().names().size(); i++)
              <th scope="col" class="${answer.get().numbers().get(i) ? "number" : ""}">@if(answer.get().titles().get(i).isEmpty())${answer.get().names().get(i)}@else<bdi>${answer.get().titles().get(i)}</bdi><br><small>${answer.get().names().get(i)}</small>@endif</th>
            @endfor
          </tr></thead>
          <tbody>
            @for(List<String> row : answer.get().rows())
              <tr>
                @for(int i = 0; i < row.size(); i++)
                  <td class="${answer.get().numbers().get(i) ? "number" : ""}"><bdi>${row.get(i)}</bdi></td>
                @endfor
              </tr>
            @endfor
          </tbody>
        </table>
      </div>
    @endif
  @endif
  @if(!tables.isEmpty())
    <h2>${texts.get("tables.all")}</h2>
    <table class="files tables">
      <tbody>
        @for(TablePages.Table table : tables)
          <tr><td><a href="${table.first()}">${table.name()}</a></td><td><small>${table.columns()}</small></td></tr>
        @endfor
      </tbody>
    </table>
  @endif
`)
