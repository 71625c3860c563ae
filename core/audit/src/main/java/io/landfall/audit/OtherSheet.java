package io.landfall.audit;

import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.value.Rounding;
import io.landfall.format.value.TotalLabel;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A sheet that gave no rows. It is lost if it has the header of a table that was read, and lines that this table does not repeat. */
final class OtherSheet {

    /** A header stands within so many first lines. */
    private static final int MAX_TITLES = 60;

    private static final int MAX_HELD = 250_000;

    /** Its lines with figures that are no repetitions. */
    final List<Row> lost = new ArrayList<>();

    /** Its other lines with figures. */
    long others;

    Optional<Row> firstOther = Optional.empty();

    private final TableAudit read;
    /** The figures of the rows that were read, and those of the first ones with each of their texts. */
    private final Set<List<?>> known = new HashSet<>();

    private final List<Row> titles = new ArrayList<>();
    private boolean areAllNamed = true;
    private Optional<int[]> fieldOfCell = Optional.empty();

    OtherSheet(Grid cells, List<TableAudit> tables) throws IOException {
        this.read = tables.get(0);
        int[] seen = {0};
        cells.read(row -> {
            if (fieldOfCell.isPresent()) {
                take(row, fieldOfCell.get());
            } else if (seen[0]++ < MAX_TITLES && header(row).isPresent() && hasSameTitle()) {
                fieldOfCell = header(row);
                tables.forEach(this::remember);
            } else if (seen[0] == 1 && fitsWithoutHeader(row)) {
                fieldOfCell = Optional.of(
                        IntStream.range(0, read.table.columns().fields().size()).toArray());
                tables.forEach(this::remember);
                take(row, fieldOfCell.get());
            } else if (IntStream.range(0, row.size())
                    .anyMatch(field -> row.type(field).isNumber())) {
                count(row);
            }
            if (fieldOfCell.isEmpty() && seen[0] < MAX_TITLES) {
                titles.add(row);
            }
            return true;
        });
    }

    /** The title of another month or office differs in a word. One that differs in more names another measure. */
    private boolean hasSameTitle() {
        Set<String> own = words(titles.stream());
        Set<String> usual =
                words(read.lines.stream().filter(line -> line.place == 0).map(line -> line.row));
        return own.stream().filter(word -> !usual.contains(word)).count() <= 1 || usual.isEmpty();
    }

    private static Set<String> words(Stream<Row> rows) {
        return rows.flatMap(row -> row.texts().stream())
                .flatMap(text -> Stream.of(text.toLowerCase(Locale.ROOT).split("\\P{L}+")))
                .filter(word -> word.length() > 2)
                .collect(Collectors.toSet());
    }

    private boolean fitsWithoutHeader(Row row) {
        List<Field> fields = read.table.columns().fields();
        return row.extent() <= fields.size()
                && row.filled() > 2
                && 4 * row.filled() >= 3 * Field.where(fields, field -> field.type() != Field.Type.UNREAD).length
                && IntStream.range(0, fields.size())
                        .allMatch(field -> row.isBlank(field)
                                || switch (fields.get(field).type()) {
                                    case FIGURE -> Cells.number(row, field).isPresent();
                                    case DATE -> Cells.isDate(row, field);
                                    case TEXT -> true;
                                    case UNREAD -> false;
                                });
    }

    /** For each field of the table its cell in this sheet, or -1, if the line has two in three of the names. */
    private Optional<int[]> header(Row row) {
        List<Field> fields = read.table.columns().fields();
        List<String> keys = row.cells().stream().map(Cells::key).collect(Collectors.toCollection(ArrayList::new));
        int[] places = new int[fields.size()];
        for (int field = 0; field < places.length; field++) {
            String name = Cells.key(fields.get(field).name());
            places[field] = name.isEmpty() ? -1 : keys.indexOf(name);
            if (places[field] >= 0) {
                keys.set(places[field], "");
            }
        }
        long found = IntStream.of(places).filter(place -> place >= 0).count();
        boolean isSame = found > 1
                && 3 * found
                        >= 2
                                * fields.stream()
                                        .filter(field -> !field.name().isEmpty())
                                        .count();
        return isSame || read.lines.stream().anyMatch(line -> isSameHeader(line, row))
                ? Optional.of(
                        isSame ? places : IntStream.range(0, places.length).toArray())
                : Optional.empty();
    }

    /** The names of a header with several lines are in none of them. */
    private static boolean isSameHeader(LeftLine line, Row row) {
        return line.place == 0 && row.filled() > 2 && line.row.cells().equals(row.cells());
    }

    private void remember(TableAudit table) {
        areAllNamed &= table.rows.first().size() == table.rows.count();
        for (ReadRows.Values row : table.rows.first().values()) {
            List<Double> figures = key(IntStream.of(table.rows.figureFields)
                    .filter(field -> isShared(table, field))
                    .mapToDouble(field -> row.numbers()[field]));
            Stream.of(row.texts())
                    .filter(text -> !text.isEmpty())
                    .forEach(text -> known.add(List.of(figures, Cells.key(text))));
        }
        for (int slot = 0; slot < table.rows.slots(); slot++) {
            int row = slot;
            known.add(key(IntStream.range(0, table.rows.figureFields.length)
                    .filter(column -> isShared(table, table.rows.figureFields[column]))
                    .mapToDouble(column -> table.rows.figures()[column][row])));
        }
    }

    /** Whether this sheet has a field of a table. It may repeat the rows with fewer columns. */
    private boolean isShared(TableAudit table, int field) {
        List<Field> own = read.table.columns().fields();
        return IntStream.range(0, own.size())
                .anyMatch(each -> cellOf(each) >= 0
                        && own.get(each).equals(table.table.columns().fields().get(field)));
    }

    private static List<Double> key(DoubleStream figures) {
        return figures.filter(figure -> Math.abs(figure) > 0)
                .map(figure -> Math.rint(Math.abs(figure) * 100))
                .sorted()
                .boxed()
                .toList();
    }

    private void take(Row row, int[] places) {

        List<Double> figures = key(IntStream.of(read.rows.figureFields)
                .filter(field -> places[field] >= 0)
                .mapToDouble(field -> Cells.value(row, places[field], ".")
                        .map(BigDecimal::doubleValue)
                        .orElse(0.0)));
        boolean isRow = !figures.isEmpty()
                && !isRepeated(row, places, figures)
                && row.texts().stream().noneMatch(text -> TotalLabel.of(text) == TotalLabel.SURE);
        if (isRow && lost.size() < MAX_HELD) {
            lost.add(row);
        } else if (!figures.isEmpty()) {
            count(row);
        }
    }

    private void count(Row row) {
        others++;
        firstOther = firstOther.or(() -> Optional.of(row));
    }

    /** Small figures recur by chance, so most texts must agree too. */
    private boolean isRepeated(Row row, int[] places, List<Double> figures) {
        List<String> texts = IntStream.of(
                        Field.where(read.table.columns().fields(), field -> field.type() == Field.Type.TEXT))
                .filter(field -> areAllNamed && places[field] >= 0 && !row.isBlank(places[field]))
                .mapToObj(field -> Cells.key(row.text(places[field])))
                .toList();
        return known.contains(figures)
                && 3
                                * texts.stream()
                                        .filter(text -> known.contains(List.of(figures, text)))
                                        .count()
                        >= 2L * texts.size();
    }

    /** The cell of this sheet that has a field of the table, or -1. */
    int cellOf(int field) {
        return fieldOfCell.orElseThrow()[field];
    }

    /** A selection of rows may have sums of its own, and a summary has the total of the rows that were read. */
    boolean isLost() {
        return !lost.isEmpty()
                && 4L * lost.size() > others
                && IntStream.of(read.rows.figureFields).noneMatch(this::hasSameTotal);
    }

    private boolean hasSameTotal(int field) {
        Field column = read.table.columns().fields().get(field);
        return column.amount() >= 0
                && cellOf(field) >= 0
                && Rounding.breakDownOneTotal(
                        lost.stream()
                                .flatMap(row -> Cells.value(row, cellOf(field), ".").stream())
                                .mapToDouble(BigDecimal::doubleValue)
                                .toArray(),
                        read.figures(column));
    }
}
