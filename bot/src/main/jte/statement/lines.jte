@import io.landfall.bot.state.file.FileState
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.page.sheet.ShownSheet
@import io.landfall.bot.text.Texts
@import io.landfall.totals.statement.ShownStatement
@import io.landfall.contract.internal.sheet.ListedLines
@import io.landfall.contract.message.Message
@import io.landfall.contract.reading.Statement
@param Texts texts
@param Person person
@param FileState file
@param ShownStatement shown
@param Statement.Item item
@param ListedLines lines
@param Message refusal
@param String etag
@template.layout(texts = texts, person = person, title = file.file().name(), content = @`
  <p class="back"><a href="/files/${file.file().key()}"><bdi>${file.file().name()}</bdi></a></p>
  <div class="statement" data-etag="${etag}">
    <h1 class="left-out">${texts.said(ShownStatement.called(item.kind()))}</h1>
    <p><bdi>${texts.said(shown.figures(item))}</bdi></p>
    @template.statement.takeBack(texts = texts, file = file, item = item, isListed = true)
    @if(!refusal.isEmpty())<p class="message warning"><bdi>${texts.said(refusal)}</bdi></p>@endif
    @for(ListedLines.Part part : lines.parts())
      @if(!part.sheet().isEmpty())<h2><bdi>${part.sheet()}</bdi></h2>@endif
      <div class="wide" tabindex="0" role="region" aria-label="${texts.get("sheet.lines")} ${part.sheet()}">
        <table class="sample">
          <thead><tr>
            <th scope="col" class="number">${texts.get("sheet.line")}</th>
            @for(String header : part.header())
              @if(header.isEmpty())<td></td>@else<th scope="col"><bdi>${header}</bdi></th>@endif
            @endfor
          </tr></thead>
          @for(var line : part.lines())
            !{var cells = ShownSheet.cells(line, texts);}
            <tr>
              <th scope="row" class="number">${line.number()}</th>
              @for(int at = 0; at < part.header().size(); at++)<td><bdi>${at < cells.size() ? cells.get(at) : ""}</bdi></td>@endfor
            </tr>
          @endfor
        </table>
      </div>
    @endfor
    @if(lines.omitted() > 0)<p class="hint">${texts.get("statement.omitted", lines.omitted())}</p>@endif
  </div>
`)
