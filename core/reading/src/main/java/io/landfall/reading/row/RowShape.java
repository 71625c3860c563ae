package io.landfall.reading.row;

import io.landfall.contract.dataset.Column;
import io.landfall.format.record.Row;
import io.landfall.format.value.NumberAffix;
import io.landfall.format.value.WrittenNumber;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What the rows of a table usually look like.
 *
 * @param kinds for each field
 * @param identifying the fields that say what a row is about: no numbers, and mostly filled
 * @param sparse the fields that most rows leave empty
 * @param used the number of fields with values
 */
public record RowShape(List<CellKind> kinds, List<Integer> identifying, Set<Integer> sparse, int used) {
    private static final int MAX_EXAMPLES = 60;

    RowShape(List<CellKind> kinds, List<Integer> identifying, Set<Integer> sparse) {
        this(kinds, identifying, sparse, kinds.size() - Collections.frequency(kinds, CellKind.EMPTY));
    }

    /**
     * How a row fills the fields of numbers and times.
     *
     * @param good cells of the field's kind
     * @param bad cells of another kind
     */
    public record Fit(int good, int bad) {
        public boolean isData() {
            return good > 0 && good >= bad;
        }

        public boolean isWords() {
            return bad > good;
        }
    }

    /** Learns from evenly spread examples among some rows. */
    public static RowShape of(List<Row> rows, int width) {
        List<CellKind> kinds = new ArrayList<>();
        List<Integer> identifying = new ArrayList<>();
        Set<Integer> sparse = new TreeSet<>();
        List<Row> examples = spread(withoutFooter(
                rows.stream().filter(row -> row.filled() >= Math.min(2, width)).toList()));
        List<Row> unlabelled =
                examples.stream().filter(row -> Remarks.labelField(row) < 0).toList();
        examples = 2 * unlabelled.size() < examples.size() ? examples : unlabelled;
        for (int field = 0; field < width; field++) {
            int numbers = 0;
            int times = 0;
            int filled = 0;
            int withUnit = 0;
            for (Row row : examples) {
                CellKind kind = CellKind.of(row, field);
                numbers += kind == CellKind.NUMBER ? 1 : 0;
                times += kind == CellKind.TIME ? 1 : 0;
                filled += kind == CellKind.EMPTY ? 0 : 1;
                withUnit += kind == CellKind.TEXT && hasUnit(row.text(field)) ? 1 : 0;
            }
            numbers += withUnit > 1 && 3 * (numbers + withUnit) >= 2 * filled ? withUnit : 0;
            CellKind typed = times > numbers ? CellKind.TIME : CellKind.NUMBER;
            kinds.add(filled == 0 ? CellKind.EMPTY : 2 * Math.max(numbers, times) >= filled ? typed : CellKind.TEXT);
            if (2 * filled <= examples.size()) {
                sparse.add(field);
            } else if (kinds.get(field) != CellKind.NUMBER) {
                identifying.add(field);
            }
        }
        return new RowShape(kinds, identifying, sparse);
    }

    /** One cell such as {@code 5 h} may be a name, but a column of them has figures. */
    private static boolean hasUnit(String text) {
        return WrittenNumber.amongFigures(text)
                .filter(number -> number.affix() == NumberAffix.UNIT)
                .isPresent();
    }

    /** The total, the tax and the amount due may outnumber the items of an invoice. They have half of an item's cells at most. */
    private static List<Row> withoutFooter(List<Row> rows) {
        int end = rows.size();
        while (end > 1 && 2 * rows.get(end - 1).filled() <= rows.get(0).filled()) {
            end--;
        }
        boolean isFooter = end > 0 && 2 * end <= rows.size() && Remarks.labelField(rows.get(end)) >= 0;
        return isFooter ? rows.subList(0, end) : rows;
    }

    public static List<Row> spread(List<Row> rows) {
        int count = Math.min(rows.size(), MAX_EXAMPLES);
        return IntStream.range(0, count)
                .mapToObj(i -> rows.get(i * rows.size() / count))
                .toList();
    }

    /** The same with the kinds that a contract declares. */
    public RowShape declared(int[] columnOfField, List<Column> columns) {
        List<CellKind> declared = new ArrayList<>(kinds);
        Set<Integer> naming = new TreeSet<>(identifying);
        for (int field = 0; field < kinds.size(); field++) {
            if (columnOfField[field] >= 0) {
                declared.set(
                        field, CellKind.of(columns.get(columnOfField[field]).type()));
                if (declared.get(field) == CellKind.NUMBER) {
                    naming.remove(field);
                } else if (kinds.get(field) == CellKind.NUMBER && sparse.contains(field)) {
                    // Sums may have a column of their own, in which a draft saw no value.
                    declared.set(field, declared.get(field) == CellKind.TEXT ? CellKind.NUMBER : declared.get(field));
                } else if (kinds.get(field) == CellKind.NUMBER) {
                    naming.add(field);
                }
            }
        }
        return new RowShape(declared, List.copyOf(naming), sparse);
    }

    public int width() {
        return kinds.size();
    }

    public boolean hasTypes() {
        return kinds.contains(CellKind.NUMBER) || kinds.contains(CellKind.TIME);
    }

    /** A time may be a number, or have a format that only its contract knows. */
    public Fit fit(Row row) {
        int good = 0;
        int bad = 0;
        for (int field = 0; field < Math.min(width(), row.size()); field++) {
            CellKind wanted = kinds.get(field);
            CellKind kind = wanted == CellKind.NUMBER
                    ? CellKind.amongFigures(row, field)
                    : wanted.isTyped() ? CellKind.of(row, field) : CellKind.EMPTY;
            if (kind != CellKind.EMPTY) {
                boolean fits = kind == wanted
                        || (wanted == CellKind.TIME
                                && Character.isDigit(row.text(field).charAt(0)));
                good += fits ? 1 : 0;
                bad += fits ? 0 : 1;
            }
        }
        return new Fit(good, bad);
    }

    /** Whether a row has something like a value in a field of numbers or times. It may be a wrong one. */
    public boolean hasValue(Row row) {
        for (int field = 0; field < Math.min(width(), row.size()); field++) {
            if (!kinds.get(field).isTyped()) {
                continue;
            }
            if (!row.type(field).isWritten()) {
                return true;
            }
            String text = row.text(field);
            if (!text.isEmpty()
                    && Character.isDigit(text.charAt(0))
                    && Character.isDigit(text.charAt(text.length() - 1))
                    && text.indexOf(' ') < 0) {
                return true;
            }
        }
        return fit(row).good() > 0;
    }

    /** The numbers of a row as written, by their fields. */
    public SortedMap<Integer, String> numbers(Row row) {
        SortedMap<Integer, String> numbers = new TreeMap<>();
        for (int field = 0; field < width(); field++) {
            if (kinds.get(field) == CellKind.NUMBER
                    && WrittenNumber.amongFigures(row.text(field)).isPresent()) {
                numbers.put(field, row.text(field));
            }
        }
        return numbers;
    }
}
