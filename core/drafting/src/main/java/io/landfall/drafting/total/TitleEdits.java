package io.landfall.drafting.total;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.title.TitleCell;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.record.Row;
import io.landfall.reading.date.TitleDates;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.title.Title;
import io.landfall.reading.title.TitleColumns;
import io.landfall.reading.title.TitleRoles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The edits that make a cell above the header a column, the date or the sender. */
public final class TitleEdits {
    /** What a cell is. The date and the sender are columns too. */
    public enum Role {
        COLUMN,
        DATE,
        SENDER
    }

    private TitleEdits() {}

    /**
     * The edits for one cell. Apply them before asking for the next cell.
     *
     * @param document the contract
     * @param titles the rows above the header
     * @param line the {@link Row#line()} of the cell
     * @param field its index in that row
     * @throws InvalidEditException if the cell has no such value, or can't be found by its content
     */
    public static List<Edit> of(byte[] document, List<Row> titles, long line, int field, Role role) {
        Title title = new Title(titles);
        Title.Cell cell = title.cells().stream()
                .filter(each -> each.line() == line && each.field() <= field)
                .reduce((first, last) -> last.field() > first.field() || fits(title, last, role) ? last : first)
                .orElseThrow(() ->
                        new InvalidEditException(Message.of("title.no-cell").with("line", line)));
        String shown = Decisions.shown(cell.text());
        TitleCell place = title.place(cell, role == Role.DATE)
                .filter(found -> role != Role.SENDER
                        || !TitleDates.areIn(title.find(found, false).get(0)))
                .orElseThrow(() -> new InvalidEditException(
                        role == Role.DATE
                                ? Message.of("title.not-a-date").with("text", shown)
                                : Message.of("title.no-label").with("text", shown)));
        return of(new Attributes(document), place, title.label(cell), title.find(place, role == Role.DATE), role);
    }

    /** Of the labels in one cell, whether this one is meant. */
    private static boolean fits(Title title, Title.Cell cell, Role role) {
        Stream<TitleRoles.Guess> guesses = role == Role.DATE
                ? TitleRoles.period(title).stream()
                : TitleRoles.senders(title).stream().limit(1);
        return guesses.flatMap(guess -> title.find(guess.place(), role == Role.DATE).stream())
                .anyMatch(cell.text()::contains);
    }

    /** The edits for a place at which some files have these values. */
    static List<Edit> of(Attributes now, TitleCell place, Optional<String> label, List<String> values, Role role) {
        DatasetContract contract = now.contract();
        List<Edit> edits = new ArrayList<>();
        Optional<String> known = known(contract, place, role);
        String header = freeHeader(
                contract,
                label.orElseGet(() -> defaultHeader(role)
                        .in(now.of(Attribute.REPORT_LANGUAGE).text().equals("ru") ? "ru" : "en")));
        String name = known.orElseGet(() -> CleanNames.beside(contract.columns())
                .column(header, contract.columns().size() + 1));
        if (known.isEmpty()) {
            edits.add(Edit.of(name, Attribute.HEADER, header));
            edits.add(Edit.of(name, Attribute.TYPE, role == Role.DATE ? "date" : "string"));
        }
        edits.add(Edit.of(name, Attribute.FROM_TITLE, place.written()));
        if (role == Role.SENDER) {
            edits.add(TitleColumns.senders(now, name, values));
        } else if (role == Role.DATE && contract.series().isPresent()) {
            JsonNode declared = now.of(Attribute.SERIES).to();
            ObjectNode series = declared instanceof ObjectNode options
                    ? options.deepCopy()
                    : Json.mapper().createObjectNode().put("kind", declared.asText());
            edits.add(Edit.of("", Attribute.SERIES, series.put("date", "title").put("dateColumn", name)));
        }
        if (role == Role.DATE
                && (contract.series().isEmpty() || contract.overview().time().isEmpty())) {
            edits.add(Edit.of("", Attribute.MONTH, name));
        }
        return edits;
    }

    /** The column that has this role or this cell already. */
    private static Optional<String> known(DatasetContract contract, TitleCell place, Role role) {
        Optional<String> inRole = switch (role) {
            case DATE -> contract.series().flatMap(SeriesRules::dateColumn);
            case SENDER -> TitleColumns.ofSender(contract);
            case COLUMN -> Optional.empty();
        };
        return inRole.or(() -> contract.columns().stream()
                .filter(column -> column.type().hasDate() == (role == Role.DATE))
                .map(Column::name)
                .filter(name -> place.equals(contract.reading().fromTitle().get(name)))
                .findFirst());
    }

    private static Message defaultHeader(Role role) {
        return switch (role) {
            case COLUMN -> Message.of("title.column");
            case DATE -> Message.of("title.period");
            case SENDER -> Message.of("title.sender");
        };
    }

    private static String freeHeader(DatasetContract contract, String wanted) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? wanted : wanted + " " + number)
                .filter(header ->
                        contract.columns().stream().map(Column::source).noneMatch(header::equalsIgnoreCase))
                .findFirst()
                .orElseThrow();
    }
}
