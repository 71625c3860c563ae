package io.landfall.engine.layout.spelling;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.value.SpelledValue;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.engine.value.WrittenNumber;
import io.landfall.engine.value.WrittenTime;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** How the values of a declared column are written in one file. */
final class ColumnEvidence {
    private static final int MAX_MISSING_WORDS = 20;
    private static final int MAX_WORDS = 100;

    /** A typing error does not come so often. */
    private static final int MIN_RECURRING = 3;

    /** What a spreadsheet makes of a long code. */
    private static final Pattern ROUNDED_CODE = Pattern.compile("\\d[.,]\\d+E\\+\\d\\d");

    final Column column;
    final NumberEvidence numbers = new NumberEvidence();
    final TimeEvidence times = new TimeEvidence();
    final TypedEvidence cells = new TypedEvidence();
    final WiderType wider = new WiderType();
    final Set<String> missing = new TreeSet<>();

    private final Map<String, Integer> words = new TreeMap<>();
    private final Predicate<String> declared;
    private final boolean isLenient;
    private final boolean readsAffixes;
    private final boolean isOfTimes;
    private final boolean isExact;
    private String previous = "";
    private String other = "";
    private String roundedCode = "";
    private long values;
    private long others;
    private long serials;
    private boolean isPadded;
    private boolean declaresOrder;
    private boolean hasClock;

    /**
     * Starts without values.
     *
     * @param declared whether a text is a value, or a missing one, as the contract declares it
     * @param isLenient whether spaces around texts and undeclared words for missing values are dropped
     */
    ColumnEvidence(Column column, Predicate<String> declared, boolean isLenient, boolean readsAffixes) {
        this.readsAffixes = readsAffixes;
        this.column = column;
        this.declared = declared;
        this.isLenient = isLenient;
        this.isExact = column.type() instanceof ColumnType.Int64 || column.type() instanceof ColumnType.Decimal;
        this.isOfTimes = CellKind.of(column.type()) == CellKind.TIME;
    }

    /** Adds a cell. One with a type of its own says nothing of how the texts among them are spelled. */
    void add(Row row, int field) {
        CellType type = row.type(field);
        cells.add(row, field, type);
        if (type.isWritten() || (type.isNumber() && isOfTimes)) {
            add(field < row.size() ? row.cells().get(field) : "");
        } else if (type.isNumber() && isExact && !declared.test(row.text(field))) {
            WrittenNumber.of(row.text(field)).ifPresent(wider::addCell);
        } else if (type == CellType.TIMESTAMP && column.type() instanceof ColumnType.Date && !hasClock) {
            WrittenTime.of(row.text(field)).ifPresent(this::addClock);
        }
    }

    private void add(String cell) {
        if (cell.isEmpty() || cell.equals(previous)) {
            words.computeIfPresent(cell, (word, count) -> count + 1);
            return;
        }
        previous = cell;
        values++;
        String text = SpelledValue.unwrapped(Row.trimmed(cell));
        if (column.type() instanceof ColumnType.Text) {
            addText(cell, text);
            return;
        }
        boolean isDeclared = declared.test(cell);
        boolean isReadable = addTyped(text, isDeclared);
        if (!isDeclared && (isReadable || text.isEmpty())) {
            addOther(text);
        } else if (!isDeclared
                && isLenient
                && !column.required()
                && Vocabulary.isMissing(text)
                && missing.size() < MAX_MISSING_WORDS) {
            missing.add(text);
        } else if (!isDeclared && isExact && isWord(text) && (words.size() < MAX_WORDS || words.containsKey(cell))) {
            words.merge(cell, 1, Integer::sum);
        }
    }

    private static boolean isWord(String text) {
        return Character.isLetter(text.charAt(0)) && !Vocabulary.isMissing(text);
    }

    /** A word that stands in place of a number again and again. */
    Optional<String> recurringWord() {
        return words.entrySet().stream()
                .filter(word -> word.getValue() >= MIN_RECURRING)
                .map(Map.Entry::getKey)
                .filter(word -> !Vocabulary.starts(Vocabulary.Meaning.NUMERAL, word))
                .findFirst();
    }

    private void addText(String cell, String text) {
        isPadded |= isLenient && Row.trimmed(cell).length() < cell.length();
        if (text.length() < Row.trimmed(cell).length()) {
            addOther(cell);
        }
        if (roundedCode.isEmpty()
                && text.contains("E+")
                && ROUNDED_CODE.matcher(text).matches()) {
            roundedCode = text;
        }
    }

    private boolean addTyped(String text, boolean isDeclared) {
        if (column.type() instanceof ColumnType.Bool) {
            return Vocabulary.is(Meaning.YES, text) || Vocabulary.is(Meaning.NO, text);
        }
        if (SpelledValue.isNumber(column.type())) {
            Optional<WrittenNumber> number = readsAffixes ? WrittenNumber.of(text) : WrittenNumber.plain(text);
            number.ifPresent(found -> numbers.add(found, text));
            number.filter(any -> isExact && !isDeclared).ifPresent(wider::add);
            return number.isPresent();
        }
        Optional<WrittenTime> time = WrittenTime.of(text);
        time.ifPresent(found -> times.add(found, text));
        time.ifPresent(this::addClock);
        declaresOrder |= isDeclared
                && time.flatMap(WrittenTime::date)
                        .filter(date -> date.fixed().isEmpty())
                        .isPresent();
        serials += !isDeclared && SpelledValue.isSerial(text) ? 1 : 0;
        cells.addWritten(text, time);
        return time.isPresent();
    }

    private void addClock(WrittenTime time) {
        hasClock |=
                time.date().isPresent() && time.micros() > 0 && time.offset().isEmpty();
    }

    /** Whether a date has a local time of day after midnight. */
    boolean hasClock() {
        return hasClock;
    }

    private void addOther(String text) {
        others++;
        other = other.isEmpty() ? text : other;
    }

    /** The first value that is not written as declared; empty if there is none. */
    String other() {
        return hasSerials() && other.isEmpty() ? previous : other;
    }

    boolean hasOthers() {
        return others > 0 || hasSerials();
    }

    boolean hasFewOthers() {
        return 2 * others < values;
    }

    boolean hasSerials() {
        return (cells.hasTimes()
                        ? serials > 0 && cells.hasSerialsAmongDates()
                        : 2 * serials > values
                                || (serials > 0 && cells.has(CellType.NUMBER) && cells.hasSerialsAmongDates()))
                && !(column.type() instanceof ColumnType.Time);
    }

    boolean isPadded() {
        return isPadded;
    }

    String roundedCode() {
        return roundedCode;
    }

    /** Whether the declared format reads a date whose order is not evident. */
    boolean declaresOrder() {
        return declaresOrder;
    }

    boolean isDeclared(String text) {
        return declared.test(text);
    }
}
