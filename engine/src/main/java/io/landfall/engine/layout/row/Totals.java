package io.landfall.engine.layout.row;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Total;
import io.landfall.contract.reading.Total.Verdict;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.question.Advice;
import io.landfall.engine.question.LineQuestions;
import io.landfall.engine.value.TotalLabel;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.WrittenNumber;
import io.landfall.format.record.Row;
import io.landfall.format.record.TypedCells;
import io.landfall.format.source.UnreadableFileException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Recognises totals and subtotals. A label alone makes none: the row lacks what identifies the others, or its numbers are
 * the sums of the rows above.
 */
public final class Totals {
    public static final String LEAVE_OUT = Decisions.LEAVE_OUT;
    public static final String KEEP = Decisions.KEEP;

    /** Earlier totals and headings from which a subtotal may count. */
    private static final int MAX_MARKS = 200;

    /** Fewer digits may be a sum by chance. */
    private static final int MIN_UNLABELLED_DIGITS = 5;

    private static final int MIN_LONG_GROUP = 20;

    private final RowShape shape;
    private final List<String> names;
    private final Decisions decisions;
    private final boolean sampled;

    private final ColumnSum[] sums;
    private final List<Mark> marks = new ArrayList<>();

    /** By the answer that was recommended. */
    private final Map<String, String> answers = new HashMap<>();

    private boolean hasNotedKept;
    private long rows;
    private Row previous = new Row(0, List.of());
    private Optional<Row> leading = Optional.empty();
    private Optional<Total> last = Optional.empty();

    /** The sums at the start of a group. */
    private record Mark(long rows, List<ColumnSum> sums) {}

    /** If rows are only sampled, a total is recognised by its label, and remains to be checked. */
    Totals(RowShape shape, List<String> names, Decisions decisions, boolean sampled) {
        this.shape = shape;
        this.names = names;
        this.decisions = decisions;
        this.sampled = sampled;
        this.sums = new ColumnSum[shape.width()];
        Arrays.fill(sums, ColumnSum.NONE);
        mark();
    }

    /** Whether a row may be a total, so that sums are needed. */
    public static boolean isCandidate(Row row, RowShape shape) {
        return row.hasSum() || lacksIdentity(row, shape) || labelField(row) >= 0;
    }

    /** Whether a row has one identifying cell at most, and lacks others. */
    static boolean lacksIdentity(Row row, RowShape shape) {
        int identified = 0;
        for (int i = 0; i < shape.identifying().size() && identified <= 1; i++) {
            identified += identifies(row, shape.identifying().get(i)) ? 1 : 0;
        }
        return identified <= 1 && identified < shape.identifying().size();
    }

    /** The field with the label of a total, or -1. */
    public static int labelField(Row row) {
        int found = -1;
        for (int field = 0; field < row.size(); field++) {
            TotalLabel label =
                    row.type(field).isWritten() ? TotalLabel.of(row.cells().get(field)) : TotalLabel.NONE;
            if (label == TotalLabel.SURE) {
                return field;
            }
            found = found < 0 && label == TotalLabel.POSSIBLE ? field : found;
        }
        return found;
    }

    private static int identified(Row row, RowShape shape, int except) {
        return (int) shape.identifying().stream()
                .filter(field -> field != except && identifies(row, field))
                .count();
    }

    /** Forms put a dash or a cross where a total has no value. */
    private static boolean identifies(Row row, int field) {
        if (!row.type(field).isWritten()) {
            return true;
        }
        String text = row.text(field);
        return text.length() > 1 || !"-–—xXхХ×".contains(text);
    }

    /** Adds a row of data. */
    void add(Row row) {
        rows++;
        previous = row;
        boolean isShifted = row.misquoted() || row.extent() > shape.width();
        for (int field = 0; field < sums.length && !sampled; field++) {
            if (shape.kinds().get(field) == CellKind.NUMBER) {
                sums[field] = isShifted || field >= row.size()
                        ? sums[field].plus(ColumnSum.UNREADABLE)
                        : sums[field].plus(row, field);
            }
        }
    }

    /** Starts a group. */
    void mark() {
        if (marks.isEmpty() || marks.get(marks.size() - 1).rows() < rows) {
            marks.add(new Mark(rows, List.of(sums)));
        }
        if (marks.size() > MAX_MARKS) {
            marks.remove(1);
        }
    }

    /** Whether a row is a total of any rank. */
    boolean take(Row row) throws UnreadableFileException {
        if (!isCandidate(row, shape) || row.misquoted()) {
            return false;
        }
        SortedMap<Integer, String> numbers = numbers(row);
        int field = labelField(row);
        if (numbers.isEmpty()) {
            return rows > 0
                    && (row.hasSum()
                            || (field >= 0
                                    && lacksIdentity(row, shape)
                                    && IntStream.range(0, row.size())
                                            .anyMatch(each -> row.type(each).isFaulty())))
                    && found(row, Verdict.UNCHECKED);
        }
        int others = shape.identifying().size() - (shape.identifying().contains(field) ? 1 : 0);
        int identified = identified(row, shape, field);
        boolean isSure = field >= 0 && TotalLabel.of(row.text(field)) == TotalLabel.SURE;
        boolean lacksIdentity = identified < others && 2 * identified <= others;
        boolean isClaimed = field >= 0
                && (isSure
                        ? lacksIdentity || others == 0
                        : lacksIdentity
                                && (shape.kinds()
                                                .get(Math.min(field, sums.length - 1))
                                                .isTyped()
                                        || isLarge(numbers)));
        isClaimed |= row.hasSum() || isOnlyLabel(row, field);
        if (sampled || rows == 0) {
            return takeUnchecked(row, isClaimed || (sampled && field < 0 && identified == 0));
        }
        for (int at = marks.size() - 1; at >= 0; at--) {
            Mark mark = marks.get(at);
            long span = rows - mark.rows();
            TotalCheck check = check(numbers, mark);
            boolean isProven = field < 0
                    ? span > 1
                            && check.matches() == numbers.size()
                            && check.digits() >= MIN_UNLABELLED_DIGITS - (identified == 0 && span > 2 ? 2 : 0)
                    : check.matches() > 0
                            && (lacksIdentity || (span > 1 && check.digits() > 1 && continuesGroup(row, field)));
            if (check.verdict() == Verdict.AGREES
                    && (isClaimed
                            || isProven
                            || (field >= 0 && isMean(row.text(field), check, numbers, lacksIdentity)))) {
                if (others > 0 && identified == others && decisions.policy().neverWaits()) {
                    return noteKept(row);
                }
                marks.subList(at + 1, marks.size()).clear();
                return found(row, Verdict.AGREES);
            }
        }
        return isClaimed
                ? settle(row, nearest(numbers))
                : isSure && !decisions.policy().neverWaits() && noteKept(row);
    }

    /** Whether a row begins with what may be the label of a total, and lacks the three or more texts of the others. */
    private boolean isOnlyLabel(Row row, int field) {
        return decisions.policy().asksAboutContent()
                && field == 0
                && shape.identifying().size() > 3
                && identified(row, shape, field) == 0;
    }

    /** A single number in a merged cell stands in the first of its columns, but may be the sum of any. */
    private SortedMap<Integer, String> numbers(Row row) {
        SortedMap<Integer, String> written = shape.numbers(row);
        if (written.size() == 1 && row.cells() instanceof TypedCells cells && cells.isMergedAcross()) {
            for (int field = written.firstKey(); field < sums.length; field++) {
                SortedMap<Integer, String> moved = new TreeMap<>(Map.of(field, row.text(written.firstKey())));
                if (marks.stream().anyMatch(mark -> check(moved, mark).matches() > 0)) {
                    return moved;
                }
            }
        }
        return written;
    }

    /** "Average" is also a grade, and a small number is the mean by chance. */
    private static boolean isMean(
            String label, TotalCheck check, SortedMap<Integer, String> numbers, boolean lacksIdentity) {
        return check.means() == numbers.size()
                && Vocabulary.starts(Vocabulary.Meaning.MEAN, label)
                && (lacksIdentity || String.join("", numbers.values()).length() >= MIN_UNLABELLED_DIGITS);
    }

    private boolean takeUnchecked(Row row, boolean isClaimed) {
        if (!isClaimed || leading.isPresent()) {
            return false;
        }
        leading = sampled ? leading : Optional.of(row);
        return found(row, Verdict.UNCHECKED);
    }

    /** Says once that a row with such a label is stored. */
    private boolean noteKept(Row row) {
        if (!hasNotedKept) {
            hasNotedKept = true;
            decisions.note(
                    Message.of("reading.total-kept").with("line", row.line()).with("label", label(row)));
        }
        return false;
    }

    private boolean continuesGroup(Row row, int label) {
        return shape.identifying().stream()
                .allMatch(field -> field == label
                        || row.text(field).isEmpty()
                        || row.text(field).equals(previous.text(field)));
    }

    /** Whether each number is nearer to the sum of the group than to one of its rows. */
    private boolean isLarge(SortedMap<Integer, String> numbers) {
        Mark mark = nearest(numbers);
        return sampled
                || (rows - mark.rows() > 2 && numbers.entrySet().stream().allMatch(cell -> distance(cell, mark) < 0.3));
    }

    private Mark nearest(SortedMap<Integer, String> numbers) {
        return Collections.min(
                marks,
                Comparator.comparingDouble(mark -> mark.rows() == rows
                        ? Double.MAX_VALUE
                        : numbers.entrySet().stream()
                                .mapToDouble(cell -> distance(cell, mark))
                                .sum()));
    }

    private double distance(Map.Entry<Integer, String> cell, Mark mark) {
        double sum = sum(cell.getKey(), mark).withPoint().doubleValue();
        double value = value(cell.getValue());
        return Math.abs(sum - value) / Math.max(Double.MIN_NORMAL, Math.max(Math.abs(sum), Math.abs(value)));
    }

    private static double value(String written) {
        return WrittenNumber.of(written)
                .flatMap(number -> number.value("."))
                .orElseThrow()
                .doubleValue();
    }

    private ColumnSum sum(int field, Mark mark) {
        return sums[field].since(mark.sums().get(field));
    }

    private TotalCheck check(SortedMap<Integer, String> numbers, Mark mark) {
        return TotalCheck.of(numbers, field -> sum(field, mark));
    }

    /** One answer holds for all totals of the file that disagree, and one for all items with such a name. */
    private boolean settle(Row row, Mark mark) throws UnreadableFileException {
        TotalCheck check = check(shape.numbers(row), mark);
        int wrong = check.wrong();
        if (wrong < 0) {
            return found(row, check.verdict());
        }
        boolean hasIdentity = identified(row, shape, -1) == shape.identifying().size()
                && check.matches() == 0
                && !isLarge(shape.numbers(row));
        String recommended = decisions.policy().asksAboutContent()
                        && hasIdentity
                        && !row.hasSum()
                        && isSmall(shape.numbers(row), mark)
                ? KEEP
                : LEAVE_OUT;
        if (!answers.containsKey(recommended)) {
            Question question =
                    question(row.line(), label(row), names.get(wrong), row.text(wrong), sum(wrong, mark), recommended);
            answers.put(recommended, decisions.decide(question, hasIdentity ? KEEP : LEAVE_OUT));
        }
        return LEAVE_OUT.equals(answers.get(recommended)) && found(row, check.verdict());
    }

    /** Whether a long group has ten times each number or more, as it has of an item that is called "Sum". */
    private boolean isSmall(SortedMap<Integer, String> numbers, Mark mark) {
        return rows - mark.rows() >= MIN_LONG_GROUP
                && numbers.entrySet().stream()
                        .allMatch(cell -> 10 * Math.abs(value(cell.getValue()))
                                <= Math.abs(sum(cell.getKey(), mark).withPoint().doubleValue()));
    }

    /** Asks about a total that disagrees; {@code recommended} is {@link #LEAVE_OUT} or {@link #KEEP}. */
    public static Question question(
            long line, String label, String column, String written, ColumnSum sum, String recommended) {

        boolean hasComma = WrittenNumber.of(written).orElseThrow().withPoint().isEmpty();
        BigDecimal computed = hasComma ? sum.withComma() : sum.withPoint();
        String shown = computed.toPlainString().replace('.', hasComma ? ',' : '.');
        return LineQuestions.total(
                line, label, column, written, shown, recommended.equals(KEEP) ? Advice.KEEP : Advice.LEAVE_OUT);
    }

    private boolean found(Row row, Verdict verdict) {
        Map<String, String> values = new HashMap<>();
        shape.numbers(row).forEach((field, text) -> values.put(String.valueOf(field), text));
        last = Optional.of(new Total(row.line(), label(row), values, verdict));
        mark();
        return true;
    }

    private static String label(Row row) {
        int field = labelField(row);
        return Decisions.shown(field < 0 ? row.texts().get(0) : row.text(field));
    }

    /** Checks a total that is above its rows. Returns it if it is data after all. */
    Optional<Row> finish() throws UnreadableFileException {
        if (leading.isEmpty() || (rows > 0 && settle(leading.get(), marks.get(0)))) {
            return Optional.empty();
        }
        if (rows == 0
                && (identified(leading.get(), shape, -1) < shape.identifying().size()
                        || leading.get().filled() < shape.used())) {
            return Optional.empty();
        }
        long line = leading.get().line();
        last = last.filter(total -> total.line() != line);
        return leading;
    }

    /** The last total. */
    Optional<Total> last() {
        return last;
    }
}
