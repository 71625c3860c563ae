package io.landfall.engine.correction;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Spelling;
import io.landfall.contract.reading.TableLayout;
import io.landfall.engine.manifest.Corrections;
import io.landfall.engine.manifest.LandedFile;
import io.landfall.engine.parsing.LocalRows;
import io.landfall.engine.parsing.RangeContext;
import io.landfall.engine.validation.RowTexts;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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

    /** Copies the list. */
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

        Optional<Spelling> spelling(String column) {
            return context.table().map(table -> table.spellings().get(column));
        }

        char decimalSign(String column) {
            return spelling(column)
                    .map(Spelling::decimal)
                    .filter(sign -> !sign.isEmpty())
                    .map(sign -> sign.charAt(0))
                    .orElse(context.dialect().decimalSeparator());
        }
    }

    /** Carries corrections from the reading that they were made for to another one. */
    public static CarriedCorrections of(Corrections made, Original original, Reading before, Reading now)
            throws IOException {
        List<Row> corrected =
                rows(before, original, (number, place) -> made.rows().containsKey(number));
        Set<Place> places = corrected.stream().map(Row::place).collect(Collectors.toSet());
        Map<Place, Map<Long, Row>> found = rows(now, original, (number, place) -> places.contains(place)).stream()
                .collect(Collectors.groupingBy(Row::place, Collectors.toMap(Row::number, row -> row)));
        NavigableMap<Long, Map<String, String>> carried = new TreeMap<>();
        List<Long> moved = new ArrayList<>();
        List<Long> dropped = new ArrayList<>();
        for (Row old : corrected) {
            Map<Long, Row> equal = found.getOrDefault(old.place(), Map.of());
            Optional<Row> same = equal.size() == 1
                    ? equal.values().stream().findFirst()
                    : Optional.ofNullable(equal.get(old.number()));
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
        List<Message> notes = new ArrayList<>();
        if (!moved.isEmpty()) {
            notes.add(Message.of("correction.moved").with("lines", Phrases.first(moved, MAX_NAMED)));
        }
        if (!dropped.isEmpty()) {
            notes.add(Message.of("correction.dropped").with("lines", Phrases.first(dropped, MAX_NAMED)));
        }
        return new CarriedCorrections(new Corrections(carried), notes);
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
        boolean sameOrder = old.spelling(column)
                .flatMap(Spelling::order)
                .equals(now.spelling(column).flatMap(Spelling::order));
        return Charset.forName(now.context().dialect().charset()).newEncoder().canEncode(text)
                && (sameOrder || !EITHER_ORDER.matcher(text).find())
                && (old.decimalSign(column) == now.decimalSign(column)
                        || !EITHER_SIGN.matcher(text).find());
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

    private static List<Row> rows(Reading reading, Original original, BiPredicate<Long, Place> wanted)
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
                    List<String> cells = texts.of(batch, row);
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
