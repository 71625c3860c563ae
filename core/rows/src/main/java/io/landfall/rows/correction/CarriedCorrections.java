package io.landfall.rows.correction;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Spelling;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.manifest.Corrections.Drop;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.validation.RowTexts;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Corrections for a new reading of a file. They are stored by row number, and another layout may count rows otherwise. So
 * their records are found by the reading that they were made for, which also works for those of release 1.0.
 *
 * @param notes which of them have moved or are dropped
 */
public record CarriedCorrections(Corrections corrections, List<Message> notes) {
    private static final int MAX_NAMED = 5;
    private static final Pattern EITHER_ORDER = Pattern.compile("^\\s*\\d{1,2}[./-]\\d{1,2}[./-]\\d");
    private static final Pattern EITHER_SIGN = Pattern.compile("\\d[.,]\\d{3}(?!\\d)");

    public CarriedCorrections {
        notes = List.copyOf(notes);
    }

    /** One way to read a file. */
    public record Reading(DatasetContract contract, LandedFile file) {}

    /**
     * What names a record in every reading.
     *
     * @param text of JSON, in which a line may have many records
     */
    private record Place(int entry, String sheet, long line, String text) {}

    /** A record as one reading has it, without corrections. */
    private record Row(long number, Place place, Map<String, String> texts, RangeContext context) {

        String meaningOf(String column, String text) {
            return meaning(text, context.table().map(table -> table.spellings().get(column)), context.dialect());
        }
    }

    /** Carries corrections from the reading that they were made for to another one. */
    public static CarriedCorrections of(Corrections made, Original original, Reading before, Reading now)
            throws IOException {
        Set<Long> leftOut =
                made.drops().stream().flatMap(drop -> drop.rows().stream()).collect(Collectors.toSet());
        Map<Long, List<CellEdit>> history = made.editsByRow();
        List<Row> known = rows(
                before,
                original,
                (number, place) ->
                        made.rows().containsKey(number) || history.containsKey(number) || leftOut.contains(number),
                (number, place) -> made.rows().containsKey(number));
        List<Row> corrected = known.stream()
                .filter(row -> made.rows().containsKey(row.number()))
                .toList();
        Set<Place> places = known.stream().map(Row::place).collect(Collectors.toSet());
        Set<Place> edited = corrected.stream().map(Row::place).collect(Collectors.toSet());
        Map<Place, Map<Long, Row>> found = rows(
                        now,
                        original,
                        (number, place) -> places.contains(place),
                        (number, place) -> edited.contains(place))
                .stream()
                .collect(Collectors.groupingBy(Row::place, Collectors.toMap(Row::number, row -> row)));
        NavigableMap<Long, Map<String, String>> carried = new TreeMap<>();
        List<Long> moved = new ArrayList<>();
        List<Long> dropped = new ArrayList<>();
        for (Row old : corrected) {
            Optional<Row> same = same(old, found);
            Optional<Map<String, String>> texts =
                    same.flatMap(row -> texts(made.rows().getOrDefault(old.number(), Map.of()), old, row));
            if (texts.isEmpty()) {
                dropped.add(old.place().line());
                continue;
            }
            carried.put(same.orElseThrow().number(), texts.get());
            if (same.orElseThrow().number() != old.number()) {
                moved.add(old.place().line());
            }
        }
        List<Drop> drops = drops(made, known, found, dropped);
        List<Message> notes = new ArrayList<>();
        List<Replacement> replacements = replacements(made, before, now, notes);
        if (!moved.isEmpty()) {
            notes.add(Message.of("correction.moved").with("lines", Phrases.first(moved, MAX_NAMED)));
        }
        if (!dropped.isEmpty()) {
            notes.add(Message.of("correction.dropped").with("lines", Phrases.first(dropped, MAX_NAMED)));
        }
        List<CellEdit> edits = known.stream()
                .flatMap(old -> same(old, found).stream()
                        .filter(row -> carried.containsKey(row.number())
                                || !made.rows().containsKey(old.number()))
                        .flatMap(row -> history.getOrDefault(old.number(), List.of()).stream()
                                .map(edit -> edit.movedTo(row.number(), edit.origin()))))
                .toList();
        return new CarriedCorrections(new Corrections(carried, replacements, drops, edits), notes);
    }

    private static Optional<Row> same(Row old, Map<Place, Map<Long, Row>> found) {
        Map<Long, Row> equal = found.getOrDefault(old.place(), Map.of());
        return equal.size() == 1 ? equal.values().stream().findFirst() : Optional.ofNullable(equal.get(old.number()));
    }

    /** The dropped rows under their new numbers. Adds the lines that are no rows now to a list. */
    private static List<Drop> drops(
            Corrections made, List<Row> known, Map<Place, Map<Long, Row>> found, List<Long> lost) {
        Map<Long, Row> byNumber = known.stream().collect(Collectors.toMap(Row::number, row -> row));
        List<Drop> drops = new ArrayList<>();
        for (Drop drop : made.drops()) {
            List<Row> rows = new ArrayList<>();
            for (long number : drop.rows()) {
                Row old = Objects.requireNonNull(byNumber.get(number), "the earlier reading has each dropped row");
                same(old, found)
                        .ifPresentOrElse(rows::add, () -> lost.add(old.place().line()));
            }
            if (!rows.isEmpty()) {
                drops.add(new Drop(
                        rows.stream().map(Row::number).toList(),
                        rows.stream()
                                .map(row -> new RowPlace(
                                        row.context().sheet(), row.place().line()))
                                .toList(),
                        drop.reason(),
                        drop.by()));
            }
        }
        return drops;
    }

    /** The replacements whose new text still means the same. */
    private static List<Replacement> replacements(Corrections made, Reading before, Reading now, List<Message> notes) {
        List<Replacement> kept = new ArrayList<>();
        for (Replacement each : made.replacements()) {
            if (meanings(each, before).containsAll(meanings(each, now))) {
                kept.add(each);
            } else if (!now.contract().reading().replacements().contains(each)) {
                notes.add(Message.of("correction.replacement-lost")
                        .with("replacement", each.inWords(now.contract().titleOf(each.column()))));
            }
        }
        return kept;
    }

    private static Set<String> meanings(Replacement replacement, Reading reading) {
        return reading.file()
                .layout()
                .map(layout -> layout.tables().stream().map(Table::spellings))
                .orElseGet(() -> Stream.of(Map.of()))
                .map(spellings -> meaning(
                        replacement.by(),
                        Optional.ofNullable(spellings.get(replacement.column())),
                        reading.contract().csv()))
                .collect(Collectors.toSet());
    }

    /** What decides how an ambiguous text is read: the order of day and month, and the decimal sign. */
    private static String meaning(String text, Optional<Spelling> spelling, CsvDialect dialect) {
        String order = spelling.flatMap(Spelling::order).map(Enum::name).orElse("");
        String sign = spelling.map(Spelling::decimal)
                .filter(known -> !known.isEmpty())
                .orElse(String.valueOf(dialect.decimalSeparator()));
        return (EITHER_ORDER.matcher(text).find() ? order : "")
                + (EITHER_SIGN.matcher(text).find() ? sign : "");
    }

    /** The record as it is read now, with the cells that someone changed; empty if one of those can't be carried. */
    private static Optional<Map<String, String>> texts(Map<String, String> correction, Row old, Row now) {
        Map<String, String> texts = new HashMap<>(now.texts());
        for (Map.Entry<String, String> cell : correction.entrySet()) {
            if (!cell.getValue().equals(old.texts().get(cell.getKey()))) {
                if (!meansTheSame(cell.getKey(), cell.getValue(), old, now)) {
                    return Optional.empty();
                }
                texts.put(cell.getKey(), cell.getValue());
            }
        }
        return Optional.of(texts);
    }

    private static boolean meansTheSame(String column, String text, Row old, Row now) {
        return Charset.forName(now.context().dialect().charset()).newEncoder().canEncode(text)
                && old.meaningOf(column, text).equals(now.meaningOf(column, text));
    }

    /** The sheet that a reading without a layout takes of each entry. */
    private static Map<Integer, String> declaredSheets(Reading reading, Original original) throws IOException {
        DatasetContract contract = reading.contract();
        Map<Integer, String> sheets = new HashMap<>();
        if (reading.file().layout().isEmpty() && contract.format().hasSheets()) {
            try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
                for (LandedFile.Entry entry : reading.file().entries()) {
                    sheets.put(
                            entry.number(),
                            Formats.book(contract.format(), container, entry.number())
                                    .sheet(contract.place().orElse("1"))
                                    .name());
                }
            }
        }
        return sheets;
    }

    private static List<Row> rows(
            Reading reading, Original original, BiPredicate<Long, Place> wanted, BiPredicate<Long, Place> withTexts)
            throws IOException {
        boolean isJson = reading.file()
                        .layout()
                        .map(TableLayout::format)
                        .orElse(reading.contract().format())
                == FileFormat.JSON_ARRAY;
        Map<Integer, String> declaredSheets = declaredSheets(reading, original);
        List<Column> columns = reading.contract().columns();
        List<Row> rows = new ArrayList<>();
        LocalRows.read(reading.file(), reading.contract(), original, Corrections.NONE, batch -> {
            RowTexts texts = new RowTexts(batch.context().dialect());
            int entry = reading.file()
                    .entries()
                    .get(batch.context().range().entry())
                    .number();
            for (int row = 0; row < batch.rows(); row++) {
                Place place = new Place(
                        entry,
                        declaredSheets.getOrDefault(entry, batch.context().sheet()),
                        batch.line(row),
                        isJson ? texts.record(batch, row) : "");
                if (wanted.test(batch.firstRow() + row, place)) {
                    List<String> cells =
                            withTexts.test(batch.firstRow() + row, place) ? texts.of(batch, row) : List.of();
                    Map<String, String> byName = IntStream.range(0, cells.size())
                            .boxed()
                            .collect(Collectors.toMap(i -> columns.get(i).name(), cells::get));
                    rows.add(new Row(batch.firstRow() + row, place, byName, batch.context()));
                }
            }
        });
        return rows;
    }
}
