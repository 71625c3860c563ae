@import io.landfall.bot.page.overview.OverviewTable
@import io.landfall.bot.text.Texts
@import java.time.LocalDate
@import java.util.Optional
@param Texts texts
@param OverviewTable table
!{var periods = table.periods().stream().filter(table::hasRows).toList(); var senders = table.senders(); var sections = table.formTables(); String chosen = table.column().orElseThrow();}
@if(!sections.isEmpty())
  <section id="whole-form">
    <h2>${texts.get("overview.form.whole")}</h2>
    @for(LocalDate period : periods)
      <details id="form-${period.toString()}" open="${period.equals(periods.get(periods.size() - 1))}">
        <summary>${table.title(period, texts)}</summary>
        @template.remarks(texts, table.remarks(Optional.empty(), Optional.of(period)))
        @for(var section : sections)
          @if(!section.name().isEmpty())<h3><bdi>${section.name()}</bdi></h3>@endif
          <div class="wide" tabindex="0" role="region" aria-label="${section.name().isEmpty() ? texts.get("overview.form.whole") : section.name()}: ${table.title(period, texts)}">
            <table>
              <thead><tr>
                <td></td>
                @for(String header : section.headers().values())<th scope="col" class="number"><bdi>${header}</bdi></th>@endfor
              </tr></thead>
              <tbody>
                @for(String line : section.lines())
                  <tr>
                    <th scope="row"><bdi>${line}</bdi></th>
                    @for(String column : section.headers().keySet())<td class="number">${table.totals().line(line, column, Optional.empty(), period).map(texts::number).orElse("–")}</td>@endfor
                  </tr>
                @endfor
              </tbody>
            </table>
          </div>
        @endfor
      </details>
    @endfor
  </section>
@endif
<section id="by-line">
  <h2>${texts.get("overview.form.title")}: <bdi>${table.contract().titleOf(chosen)}</bdi></h2>
  @for(LocalDate period : periods)
    <details id="lines-${period.toString()}" open="${period.equals(periods.get(periods.size() - 1))}">
      <summary>${table.title(period, texts)}</summary>
      <div class="wide" tabindex="0" role="region" aria-label="${table.title(period, texts)}">
        <table>
          <thead><tr>
            <td></td>
            <th scope="col" class="number">${texts.get("overview.total")}</th>
            @for(String sender : senders)<th scope="col" class="number"><bdi>${sender.isEmpty() ? texts.get("overview.no-sender") : sender}</bdi></th>@endfor
          </tr></thead>
          <tbody>
            @for(String line : table.totals().summed().lines())
              <tr>
                <th scope="row"><bdi>${line}</bdi></th>
                <td class="number"><b>@template.grid.total(figure = table.totals().line(line, chosen, Optional.empty(), period).map(texts::number).orElse("–"), rows = table.rowsOfLine(line, Optional.empty(), period))</b></td>
                @for(String sender : senders)<td class="number">@template.grid.total(figure = table.totals().line(line, chosen, Optional.of(sender), period).map(texts::number).orElse("–"), rows = table.rowsOfLine(line, Optional.of(sender), period))</td>@endfor
              </tr>
            @endfor
          </tbody>
        </table>
      </div>
    </details>
  @endfor
</section>
