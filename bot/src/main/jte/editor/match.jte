@import io.landfall.bot.page.contracts.Matching
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Column
@import io.landfall.contract.dataset.DatasetContract
@import java.util.List
@import java.util.Optional
@param Texts texts
@param Person person
@param Optional<Matching> matching
@param String message
@template.layout(texts = texts, person = person, title = texts.get("editor.match"), assets = List.of("match.js", "editor.css"), content = @`
  <h1>${texts.get("editor.match")}</h1>
  @if(matching.isEmpty())
    @template.pending(texts = texts, message = message)
  @else
    !{Matching match = matching.get();}
    !{DatasetContract target = match.target().contract();}
    <p class="hint">${texts.get("editor.match.hint")}</p>
    <form id="match" data-keep="${target.sha256()}" data-send="/datasets/${match.proposal().dataset()}/match?into=${target.dataset()}" data-then="/datasets/${target.dataset()}/files">
      <table>
        <thead><tr><th scope="col">${texts.get("editor.match.file", match.proposal().source())}</th><th scope="col">${texts.get("editor.match.dataset", target.title())}</th></tr></thead>
        <tbody>
          @for(Column column : match.found())
            !{boolean isKnown = match.known().containsKey(column.name());}
            !{String chosen = isKnown ? match.known().get(column.name()) : match.likely().getOrDefault(column.name(), "");}
            <tr class="${isKnown ? "" : "open"}">
              <td><bdi>${column.source()}</bdi><small>${match.inFile(column, texts)}</small></td>
              <td>
                @if(isKnown)
                  <bdi>${target.titleOf(chosen)}</bdi>
                @else
                  <select name="column.${column.name()}" aria-label="${column.source()}" required>
                    <option value="">${texts.get("editor.match.choose")}</option>
                    @for(Column other : match.open())
                      <option value="${other.name()}" selected="${other.name().equals(chosen)}" data-examples="${match.inDataset(other.name(), texts)}">${other.title()}</option>
                    @endfor
                    <option value="${Matching.ADD}">${texts.get("editor.match.add")}</option>
                    <option value="${Matching.LEAVE_OUT}">${texts.get("editor.match.leave")}</option>
                  </select>
                @endif
                <small>${match.inDataset(chosen, texts)}</small>
              </td>
            </tr>
          @endfor
        </tbody>
      </table>
      <p class="actions senders"><button class="main">${texts.get("editor.join", target.title())}</button></p>
    </form>
  @endif
`)
