@import gg.jte.Content
@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Verb
@import io.landfall.totals.statement.ShownStatement
@import io.landfall.contract.reading.Statement
@import io.landfall.contract.reading.Statement.Kind
@import java.util.EnumMap
@import java.util.Map
@import java.util.Optional
@param Texts texts
@param Person person
@param FileView file
<%-- Viewers get no cells: like the sheet, these have what the contract leaves out. --%>
!{ShownStatement shown = file.known().statement().orElseThrow(); boolean mayMark = person.may(Verb.EDIT.role(), Optional.empty());}
!{String rows = "/datasets/" + file.file().dataset() + "/rows?version=" + file.stored().key();}
!{Map<Kind, Content> actions = new EnumMap<>(Kind.class);}
@for(Statement.Item item : shown.statement().items())
  @if(mayMark && file.known().hasSheet())
    !{actions.put(item.kind(), @`@template.statement.takeBack(texts = texts, file = file.known(), item = item)`);}
  @endif
@endfor
<section id="statement">
  <h2>${texts.get("statement.title")}</h2>
  @template.statement.table(texts = texts, shown = shown, showsCells = mayMark, actions = actions,
    links = Map.of(Kind.COUNTED, rows, Kind.REJECTED, rows + "&show=rejected"),
    storedLabel = file.known().countingRows() < file.rows().stored() ? texts.get("statement.stored") : "")
</section>
