@import io.landfall.bot.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.ledger.RejectedRows
@import java.util.Optional
@param Texts texts
@param Person person
@param Optional<RejectedRows> rejects
@param String message
@template.layout(texts = texts, person = person, title = texts.get("rejects"), content = @`
  @if(rejects.isEmpty())
    <p class="back"><a href="/">${texts.get("files")}</a></p>
    <h1>${texts.get("rejects")}</h1>
    @template.pending(texts = texts, message = message)
  @else
    !{RejectedRows found = rejects.get();}
    <p class="back"><a href="/files/${found.file().key()}"><bdi>${found.file().name()}</bdi></a></p>
    <h1>${texts.get("rejects")}</h1>
    <p>${texts.get("rejects.how")}@if(found.all() > found.rows().size()) ${texts.get("rejects.more", found.rows().size(), found.all())}@endif</p>
    <div class="wide" id="rejects" data-dataset="${found.file().dataset()}" data-file="${found.file().name()}"
        data-generation="${found.file().generation()}" data-sent="${texts.get("rejects.sent")}">
      <table class="rejects">
        <thead><tr>
          <th class="number">${texts.get("line")}</th><th>${texts.get("reason")}</th>
          @for(String column : found.columns())
            <th data-column="${column}">${column}</th>
          @endfor
        </tr></thead>
        <tbody>
          @for(RejectedRows.Row row : found.rows())
            <tr data-row="${row.row()}">
              <td class="number">${row.line().map(texts::number).orElse("")}</td><td class="reason">${texts.said(row.coded())}</td>
              @for(int column = 0; column < row.texts().size(); column++)
                @template.cell(column = found.columns().get(column), text = row.texts().get(column), isFaulty = row.faulty().contains(column))
              @endfor
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
    <p class="actions"><button id="correct" disabled>${texts.get("rejects.send")}</button>
      <a class="button" href="/rejects/${found.file().dataset()}/${found.file().fileId()}/workbook">${texts.get("rejects.workbook")}</a></p>
  @endif
`)
