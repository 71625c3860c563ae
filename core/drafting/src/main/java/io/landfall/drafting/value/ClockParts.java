package io.landfall.drafting.value;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.recording.TimeBase.Unit;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A time of day in neighbouring fields.
 *
 * @param fields hour, minute, second, and perhaps millisecond
 */
public record ClockParts(List<ColumnProfile> fields) {
    private static final List<Part> PARTS = List.of(
            new Part(Unit.HOURS, "hh|чч|stunde", 24),
            new Part(Unit.MINUTES, "mm?|мм|минута", 60),
            new Part(Unit.SECONDS, "ss|сс|секунда|sekunde", 61),
            new Part(Unit.MILLISECONDS, "миллисекунд[аы]", 1_000));
    private static final int REQUIRED = 3;

    /** Its header has a spelling of the unit or one of the further {@code words}, and its values are below {@code end}. */
    private record Part(Unit unit, String words, int end) {
        boolean isIn(ColumnProfile column, List<Row> rows) {
            return Stream.of(Vocabulary.wordsOf(column.header + " " + column.unit)
                                    .split(" ", -1))
                            .anyMatch(
                                    word -> word.matches(words) || Unit.of(word).equals(Optional.of(unit)))
                    && rows.stream()
                            .mapToDouble(row -> Readings.number(row, column))
                            .noneMatch(value -> value < 0 || value >= end || (unit.factor() > 1 && value % 1 > 0));
        }
    }

    public static Optional<ClockParts> in(List<ColumnProfile> columns, List<Row> rows) {
        return IntStream.range(0, columns.size())
                .mapToObj(first -> IntStream.range(first, Math.min(columns.size(), first + PARTS.size()))
                        .takeWhile(at -> PARTS.get(at - first).isIn(columns.get(at), rows))
                        .mapToObj(columns::get)
                        .toList())
                .filter(found -> found.size() >= REQUIRED)
                .map(ClockParts::new)
                .findFirst();
    }

    /** Since midnight; NaN if the row lacks a part. */
    double seconds(Row row) {
        return IntStream.range(0, fields.size())
                .mapToDouble(at -> PARTS.get(at).unit().toSeconds(Readings.number(row, fields.get(at))))
                .sum();
    }

    /** The edits that compute a column from the parts with these names, and make it the time of a recording. */
    public static List<Edit> edits(DatasetContract contract, List<String> names, String date) {
        List<String> parts = names.stream()
                .map(contract.formulaNames()::spelling)
                .map(FormulaText::bracketed)
                .toList();
        String fraction = parts.size() > REQUIRED ? " + " + parts.get(REQUIRED) + " / 1000" : "";
        String name = CleanNames.beside(contract.columns()).column("time", 0);
        return List.of(
                Edit.of(name, Attribute.HEADER, name),
                Edit.of(name, Attribute.TYPE, "time"),
                Edit.of(
                        name,
                        Attribute.FORMULA,
                        "TIME(" + String.join(", ", parts.subList(0, REQUIRED)) + fraction + ")"),
                Edit.of("", Attribute.RECORDING, Map.of("time", name, "date", date)));
    }
}
