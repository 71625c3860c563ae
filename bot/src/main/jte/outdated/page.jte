@import io.landfall.bot.state.person.Person
@import io.landfall.bot.report.Standing
@import io.landfall.bot.report.figure.Figures
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Argument
@import java.util.List
@import java.util.Map
@import java.util.Optional
@param Texts texts
@param Person person
@param Standing standing
@param Optional<Standing> successor
@param Map<String, List<Figures.Move>> tables
@param List<String> remarks
!{int maxFiles = 20;}
@template.layout(texts = texts, person = person, title = standing.made().report().title(), assets = List.of("outdated.css"), content = @`
  <p class="back"><a href="/reports">← ${texts.get("reports")}</a></p>
  <h1 class="partly"><bdi>${standing.made().report().title()}</bdi> @if(standing.isOutdated())<span class="state">${texts.get("outdated.mark")}</span>@endif</h1>
  @template.outdated.report(texts = texts, made = standing.made())
  @if(standing.copy().isPresent())
    <form id="copy" class="actions" data-send="/reports/${standing.made().report().reportId()}/copy" data-then="/reports">
      <button>${texts.get("outdated.copy")}</button>
      <span class="hint">${texts.get("outdated.as-of", standing.copy().get().get(Argument.CHANGE).toString())}</span>
    </form>
  @endif
  @if(standing.isCopy())
    <p>${texts.get("outdated.is-copy")}</p>
  @elseif(standing.changes().isEmpty())
    <p>${texts.get("outdated.current")}</p>
  @else
    !{var changes = standing.distinctChanges();}
    <h2>${texts.get("outdated.why")}</h2>
    <ul>
      @for(var change : changes.stream().limit(maxFiles).toList())
        <li>@if(change.key().isEmpty())<bdi>${change.name()}</bdi>@else<a href="/files/${change.key()}"><bdi>${change.name()}</bdi></a>@endif ${texts.get("outdated." + change.kind(), change.replacedBy())}</li>
      @endfor
      @if(changes.size() > maxFiles)<li>${texts.get("outdated.more", changes.size() - maxFiles)}</li>@endif
    </ul>
  @endif
  @if(successor.isEmpty())
    @if(!standing.isCopy())@template.outdated.again(texts = texts, standing = standing)@endif
  @else
    <h2>${texts.get("outdated.successor")}</h2>
    @template.outdated.mark(texts = texts, standing = successor.get())
    @template.outdated.report(texts = texts, made = successor.get().made())
    <h2>${texts.get("outdated.moved")}</h2>
    @for(String remark : remarks)<p class="message">${remark}</p>@endfor
    @for(Map.Entry<String, List<Figures.Move>> table : tables.entrySet())
      <h3><bdi>${table.getKey()}</bdi></h3>
      <table class="files moves">
        <thead><tr><th scope="col">${texts.get("outdated.figure")}</th>@for(String column : List.of("before", "after", "difference"))<th scope="col" class="number">${texts.get("outdated." + column)}</th>@endfor</tr></thead>
        <tbody>
          @for(Figures.Move move : table.getValue())
            <tr>
              <td><bdi>${String.join(", ", move.figure().row().stream().map(texts::cell).toList())}</bdi> <bdi class="hint">${move.figure().column()}</bdi></td>
              <td class="number" data-label="${texts.get("outdated.before")}">${move.before().map(texts::number).orElse("–")}</td>
              <td class="number" data-label="${texts.get("outdated.after")}">${move.after().map(texts::number).orElse("–")}</td>
              <td class="number" data-label="${texts.get("outdated.difference")}">${move.difference().map(by -> (by.signum() > 0 ? "+" : "") + texts.number(by)).orElse("")}</td>
            </tr>
          @endfor
        </tbody>
      </table>
    @endfor
  @endif
`)
