package io.landfall.reading.layout;

import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.SkippedLines;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the fields in which only the first row of a group has its date, name or number. A field that is merely sparse is none. */
public final class WrittenOnce {
    /** Groups are named near the left edge. */
    public static final int MAX_FIELDS = 12;

    private final List<Row> rows;
    private final List<Integer> found = new ArrayList<>();

    /** The rows in which a field further left has a new value. */
    private final BitSet begins = new BitSet();

    private WrittenOnce(List<Row> rows) {
        this.rows = rows;
    }

    /** Asks about those fields of a table that are read and have no {@link OwnValues}, and returns the ones to fill. */
    public static List<Integer> settle(Frame frame, Lines lines, IntPredicate isRead, Decisions decisions)
            throws UnreadableFileException {
        SkippedLines skipped = new SkippedLines(lines.skipped());
        List<Row> rows = frame.below().stream()
                .filter(row -> row.size() > 1 && !skipped.contains(row.line()))
                .filter(row -> row.filled() > 1 || CellKind.of(row, 0) != CellKind.NUMBER)
                .toList();
        List<Integer> fields =
                among(rows, frame.names()).stream().filter(isRead::test).toList();
        // An answer from an earlier release holds for all fields that it was given for.
        if (!fields.isEmpty() && !decisions.isAnswered(question(frame, fields).id())) {
            fields = fields.stream()
                    .filter(field -> !OwnValues.areIn(rows, frame.names(), field))
                    .toList();
        }
        return !fields.isEmpty() && decisions.confirms(question(frame, fields)) ? fields : List.of();
    }

    private static Question question(Frame frame, List<Integer> fields) {
        List<String> names = fields.stream()
                .map(field -> frame.names().get(field).isEmpty()
                        ? "[" + (field + 1) + "]"
                        : frame.names().get(field))
                .toList();
        return LineQuestions.writtenOnce(Decisions.scope(List.of(frame.scope(), fields.toString())), names);
    }

    /** Such fields of the first rows of a table, from left to right. */
    public static List<Integer> among(List<Row> rows, List<String> names) {
        WrittenOnce table = new WrittenOnce(rows);
        boolean hasDate = false;
        int width = rows.size() > 2 ? Math.min(names.size(), MAX_FIELDS) : 0;
        while (width > 0 && table.written(width - 1).cardinality() == rows.size()) {
            width--;
        }
        for (int field = 0; field < width; field++) {
            CellKind kind = CellKind.of(rows.get(0), field);
            BitSet written = table.written(field);
            // A date to the right of an amount is rather that of its payment, which may be missing.
            boolean isFirstDate = kind == CellKind.TIME && !hasDate;
            hasDate |= kind == CellKind.TIME
                    || (kind == CellKind.NUMBER
                            && field > 0
                            && (Vocabulary.occursIn(Meaning.MONEY, names.get(field))
                                    || rows.get(0).text(field).matches(".*\\d[.,]\\d\\d")));
            if (kind != CellKind.EMPTY && table.isOnce(field, names.get(field), written, isFirstDate)) {
                table.found.add(field);
                table.begins.or(written);
            } else if (2 * written.cardinality() > rows.size() && !table.countsRows(field)) {
                table.begins.or(table.changes(field, written));
            }
        }
        return table.found;
    }

    private boolean isOnce(int field, String name, BitSet written, boolean isFirstDate) {
        int heads = written.cardinality();
        int blanks = rows.size() - heads;
        boolean isLeading = begins.cardinality() <= 1;
        if (isFirstDate
                && blanks > 0
                && heads > 2
                && heads >= blanks
                && written.length() >= rows.size() - 1
                && areDaysInOrder(field, changes(field, written))) {
            return true;
        }
        // Blanks only at the end are rather footers or open items, unless one value stands for the whole table.
        if (blanks < 2
                || (written.length() == heads && heads > (isLeading ? 1 : 0) && found.isEmpty())
                || !(isFirstDate || areAlike(field, written))) {
            return false;
        }
        int changes = changes(field, written).cardinality();
        boolean areMany = 4 * blanks >= rows.size();
        boolean isNested = 10 * begins.stream().filter(row -> !written.get(row)).count() <= begins.cardinality();
        String first = rows.get(0).text(field);
        if (isFirstDate) {
            return (areMany && isNested) || (changes == heads && heads > 2 && areDaysInOrder(field, written));
        }
        boolean isCode = Stream.of(Meaning.CODE, Meaning.ITEM, Meaning.KEY, Meaning.PERIOD)
                        .anyMatch(meaning -> Vocabulary.occursIn(meaning, name))
                || (isLeading && heads > 2 && ascends(field, written))
                || (first.length() > 3
                        && written.stream().allMatch(row -> text(row, field).matches("\\d{" + first.length() + "}")));
        // A mark such as "x" comes again after its blanks. A value that stays the same is not written again in the next
        // row.
        return areMany
                && isNested
                && (isLeading ? 4 * changes >= 3 * heads : changes == heads || 10 * begins.cardinality() >= 9 * heads)
                && !Vocabulary.occursIn(Meaning.REMARK, name)
                && (CellKind.of(rows.get(0), field) != CellKind.NUMBER
                        || (isCode
                                && !Vocabulary.occursIn(Meaning.QUANTITY, name)
                                && !Vocabulary.occursIn(Meaning.MONEY, name)));
    }

    private String text(int row, int field) {
        return rows.get(row).text(field);
    }

    private BitSet written(int field) {
        BitSet written = new BitSet();
        IntStream.range(0, rows.size())
                .filter(row -> !rows.get(row).isBlank(field))
                .forEach(written::set);
        return written;
    }

    private BitSet changes(int field, BitSet written) {
        BitSet changes = new BitSet();
        written.stream()
                .filter(row -> written.previousSetBit(row - 1) < 0
                        || !text(row, field).equals(text(written.previousSetBit(row - 1), field)))
                .forEach(changes::set);
        return changes;
    }

    /** Where columns serve as indents, a row with a value lacks the cell with which the row below it begins. */
    private boolean areAlike(int field, BitSet written) {
        return written.cardinality()
                > 2
                        * written.stream()
                                .filter(row -> row + 1 < rows.size() && !written.get(row + 1))
                                .filter(row -> IntStream.range(
                                                field, rows.get(row + 1).size())
                                        .filter(next -> !rows.get(row + 1).isBlank(next))
                                        .limit(1)
                                        .anyMatch(next -> rows.get(row).isBlank(next)
                                                && CellKind.of(rows.get(row + 1), next) == CellKind.TEXT))
                                .count();
    }

    private long number(int row, int field) {
        return text(row, field).matches("\\d{1,18}\\.?")
                ? Long.parseLong(text(row, field).replace(".", ""))
                : -1;
    }

    private boolean ascends(int field, BitSet written) {
        return written.stream()
                .skip(1)
                .allMatch(row -> number(row, field) > number(written.previousSetBit(row - 1), field));
    }

    private boolean areDaysInOrder(int field, BitSet written) {
        return Stream.of(DateOrder.values()).anyMatch(order -> {
            List<LocalDate> days = written.stream()
                    .mapToObj(row -> WrittenTime.of(text(row, field))
                            .filter(time -> time.micros() == 0)
                            .flatMap(WrittenTime::date)
                            .flatMap(date -> date.day(order, WrittenTime.ANY_FIRST_YEAR)))
                    .flatMap(Optional::stream)
                    .toList();
            long later = IntStream.range(1, days.size())
                    .filter(at -> days.get(at).isAfter(days.get(at - 1)))
                    .count();
            // The days may begin again with each group.
            long against = Math.min(later, days.size() - 1 - later);
            return days.size() == written.cardinality() && days.size() > 2 && 4 * against < days.size();
        });
    }

    /** Running numbers begin no group. */
    private boolean countsRows(int field) {
        return number(0, field) >= 0
                && IntStream.range(1, Math.min(rows.size(), 20))
                        .allMatch(row -> number(row, field) == 1 || number(row, field) == number(row - 1, field) + 1);
    }
}
