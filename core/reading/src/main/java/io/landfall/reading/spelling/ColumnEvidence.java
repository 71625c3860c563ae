package io.landfall.reading.spelling;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.value.CellUnits;
import io.landfall.format.value.FirstType;
import io.landfall.format.value.MissingMarks;
import io.landfall.format.value.NumberAffix;
import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenNumber;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.row.CellKind;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** How the values of a declared column are written in one file. */
final class ColumnEvidence {
    private static final int MAX_MISSING_WORDS = 20;

    /** The integers that a double holds exactly. */
    private static final ColumnType.Decimal WHOLE = new ColumnType.Decimal(15, 0);
    /** What a spreadsheet makes of a long code. */
    private static final Pattern ROUNDED_CODE = Pattern.compile("\\d[.,]\\d+E\\+\\d\\d");

    final Column column;
    final NumberEvidence numbers = new NumberEvidence();
    final TimeEvidence times = new TimeEvidence();
    final TypedEvidence cells = new TypedEvidence();
    final WiderType wider = new WiderType();
    final Set<String> missing = new TreeSet<>();

    final OddCells odd = new OddCells();
    final SwappedDays swappedDays = new SwappedDays();
    final Optional<FirstType> firstType;
    private final Predicate<String> declared;
    private final boolean isLenient;
    private final boolean readsAffixes;
    private final boolean keepsRows;
    private final boolean isOfTimes;
    private final boolean isExact;

    /** The steps of an exact type in 1, and the number of steps below which a cell surely fits it. */
    private final double steps;

    private final double maxSteps;

    private String previous = "";
    private Fit previousFit = Fit.NOTHING;
    private String other = "";
    private String remarked = "";
    private long typedCells;
    private String roundedCode = "";
    private long values;
    private long others;
    private long serials;
    private boolean isPadded;
    private boolean declaresOrder;
    private boolean hasClock;

    /** What a cell says of its row. */
    enum Fit {
        NOTHING,
        VALUE,
        ODD
    }

    /**
     * Starts without values.
     *
     * @param isLenient whether spaces around texts and undeclared words for missing values are dropped
     */
    ColumnEvidence(Column column, Terms terms, boolean isLenient) {
        DatasetContract contract = terms.contract();
        this.readsAffixes = contract.grows();
        this.keepsRows = OpenTypes.keepsRows(contract);
        this.column = column;
        this.declared = terms.declared().apply(column);
        this.isLenient = isLenient;
        this.isExact = column.type() instanceof ColumnType.Int64 || column.type() instanceof ColumnType.Decimal;
        ColumnType.Decimal exact = column.type() instanceof ColumnType.Decimal decimal ? decimal : WHOLE;
        boolean readsCells = exact.scale() == 0 || contract.csv().decimalSeparator() == '.';
        this.steps = Math.pow(10, exact.scale());
        this.maxSteps = readsCells ? Math.pow(10, Math.min(exact.precision(), WHOLE.precision())) : 0;
        this.isOfTimes = CellKind.of(column.type()) == CellKind.TIME;
        this.firstType = OpenTypes.hasNoType(contract, column)
                ? Optional.of(
                        new FirstType(column.source(), Recording.of(contract).isPresent()))
                : Optional.empty();
    }

    /** Adds a cell. One with a type of its own says nothing of how the texts among them are spelled. */
    Fit add(Row row, int field) {
        CellType type = row.type(field);
        cells.add(row, field, type);
        if (firstType.isPresent() && !type.isFaulty()) {
            firstType.get().add(row.text(field));
        }
        if (type.isWritten() || (type.isNumber() && isOfTimes)) {
            return add(field < row.size() ? row.cells().get(field) : "");
        }
        if (type.isNumber() && isExact && !surelyFits(row.plainNumber(field)) && !declared.test(row.text(field))) {
            WrittenNumber.of(row.text(field)).ifPresent(wider::addCell);
        } else if (type == CellType.TIMESTAMP && column.type() instanceof ColumnType.Date && !hasClock) {
            WrittenTime.of(row.text(field)).ifPresent(this::addClock);
        }
        if ((type == CellType.DATE || type == CellType.TIMESTAMP) && isOfTimes && swappedDays.isOpen()) {
            swappedDays.addCell(row.text(field));
        }
        if (type.isFaulty() || column.type() instanceof ColumnType.Text) {
            return Fit.NOTHING;
        }
        typedCells++;
        return (isOfTimes ? type.isTime() : type.isNumber() || column.type() instanceof ColumnType.Bool)
                ? Fit.VALUE
                : Fit.ODD;
    }

    private boolean surelyFits(double number) {
        double whole = Math.rint(number * steps);
        return Math.abs(whole) < maxSteps && whole / steps == number;
    }

    private Fit add(String cell) {
        if (cell.isEmpty() || cell.equals(previous)) {
            return cell.isEmpty() ? Fit.NOTHING : previousFit;
        }
        previous = cell;
        values++;
        String text = SpelledValue.unwrapped(Row.trimmed(cell));
        if (column.type() instanceof ColumnType.Text) {
            addText(cell, text);
            return Fit.NOTHING;
        }
        boolean isDeclared = declared.test(cell);
        boolean isReadable = addTyped(text, isDeclared);
        previousFit = isReadable ? Fit.VALUE : Fit.NOTHING;
        if (isDeclared) {
            return previousFit;
        }
        if (isReadable || text.isEmpty()) {
            addOther(text);
        } else if (isLenient && !column.required() && isMissing(text) && missing.size() < MAX_MISSING_WORDS) {
            missing.add(text);
        } else if (!MissingMarks.isError(text) && !missing.contains(text)) {
            previousFit = Fit.ODD;
        }
        return previousFit;
    }

    private boolean isMissing(String text) {
        return (keepsRows && column.type().isNumber()) ? MissingMarks.isAmongFigures(text) : Vocabulary.isMissing(text);
    }

    /** Adds a cell that {@link #add} has called {@link Fit#ODD}. Numbers in a column of dates are left to {@link #hasSerials}. */
    void addOdd(String text) {
        if (isOfTimes && SpelledValue.isSerial(text) && hasSerials()) {
            return;
        }
        if (keepsRows || Character.isLetter(text.charAt(0))) {
            odd.add(text);
        }
    }

    /** Whether the odd values are the content of the column. */
    boolean isMostlyOdd() {
        return odd.areMany(values + typedCells);
    }

    private void addText(String cell, String text) {
        int trimmed = text.length() == cell.length()
                ? cell.length()
                : Row.trimmed(cell).length();
        isPadded |= isLenient && trimmed < cell.length();
        if (text.length() < trimmed) {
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
        if (column.type().isNumber()) {
            Optional<WrittenNumber> number = keepsRows
                    ? WrittenNumber.amongFigures(text).filter(this::fits)
                    : readsAffixes ? WrittenNumber.of(text) : WrittenNumber.plain(text);
            number.ifPresent(found -> numbers.add(found, text));
            number.filter(any -> isExact && !isDeclared).ifPresent(wider::add);
            return number.isPresent()
                    && (number.get().affix() != NumberAffix.DASHED_CENTS || numbers.hasOtherSignBeforeCents());
        }
        Optional<WrittenTime> time = WrittenTime.of(text).filter(found -> readsAffixes || !found.isRare());
        if (time.isEmpty() && keepsRows && !isDeclared) {
            time = WrittenTime.beforeRemark(text);
            remarked = remarked.isEmpty() && time.isPresent() ? text : remarked;
        }
        time.ifPresent(found -> times.add(found, text));
        time.ifPresent(this::addClock);
        if (swappedDays.isOpen()) {
            time.flatMap(WrittenTime::date).ifPresent(date -> swappedDays.addText(date, text));
        }
        declaresOrder |= isDeclared
                && time.flatMap(WrittenTime::date)
                        .filter(date -> date.fixed().isEmpty())
                        .isPresent();
        serials += !isDeclared && SpelledValue.isSerial(text) ? 1 : 0;
        cells.addWritten(text, time);
        return time.isPresent();
    }

    private boolean fits(WrittenNumber number) {
        return number.affix() == NumberAffix.UNIT
                ? CellUnits.areSame(number.symbol(), column.unit().orElse(""))
                : number.affix() != NumberAffix.DASHED_CENTS || column.type() instanceof ColumnType.Decimal;
    }

    /** The first date with a remark; empty if there is none. */
    String remarked() {
        return remarked;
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

    /** Whether the declaration reads all of its values, and knows its words for missing ones. */
    boolean isAsDeclared() {
        return !hasOthers() && missing.isEmpty();
    }

    String shownHeader() {
        return Decisions.shown(column.source());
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
