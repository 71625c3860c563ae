package io.landfall.reading.line;

import io.landfall.format.record.Row;
import io.landfall.format.value.RowLabels;
import io.landfall.format.value.SideWords;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.UnitRows;
import io.landfall.reading.sum.Figures;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the figures of a record, and the signs that its own cells have. An ordinary row takes the shortest way. */
final class CellSigns {
    private static final int MAX_REMARK_LENGTH = 10_000;
    private static final int MIN_PROSE = 4;

    private final Frame frame;
    private final RowShape shape;
    private final CellNumbers numbers;
    private final ColumnTexts texts;
    private final List<Row> examples;
    private final CellKind[] kinds;
    private final int[] naming;
    private final int lastNamed;
    private final int sideField;
    private final boolean mayBePayments;
    private final boolean hasTypes;
    private final double[] figures;

    /** Of the current record, the cells that are filled, and those in the fields of numbers and times by what they have. */
    private int filled;

    private int values;
    private int words;
    private int marks;
    private Optional<Above> above = Optional.empty();

    private record Above(Row row, int label, Line line) {}

    CellSigns(Frame frame, RowShape shape, int columns) {
        this.frame = frame;
        this.shape = shape;
        this.examples = RowShape.spread(frame.below());
        this.numbers = new CellNumbers(examples);
        this.texts = new ColumnTexts(examples, shape);
        this.kinds = shape.kinds().toArray(CellKind[]::new);
        this.naming = shape.identifying().stream().mapToInt(field -> field).toArray();
        this.lastNamed = IntStream.range(0, kinds.length)
                .filter(field ->
                        !frame.names().get(field).isEmpty() || !shape.sparse().contains(field))
                .max()
                .orElse(kinds.length);
        this.sideField = IntStream.range(0, kinds.length)
                .filter(field -> kinds[field] == CellKind.TEXT
                        && SideWords.fill(examples.stream().map(row -> row.text(field))))
                .findFirst()
                .orElse(-1);
        this.mayBePayments = sideField >= 0 || shape.kinds().contains(CellKind.TIME);
        this.hasTypes = shape.hasTypes();
        this.figures = new double[columns];
    }

    /** Gives a line its signs. Returns its figures, which hold until the next call. */
    double[] read(Row row, Line line) {
        int written = Remarks.labelField(row);
        // A calculation beside the table has labels of its own.
        int label =
                written > lastNamed && naming.length > 0 && IntStream.of(naming).anyMatch(field -> !row.isBlank(field))
                        ? -1
                        : written;
        line.look = readCells(row, label);
        int first = firstFilled(row);
        String text = row.text(first);
        line.depth = row.marks().outline() + row.marks().indent() + RowLabels.indent(row, first);
        line.hasOneSpace = line.depth == 1
                && !row.isOfSheet()
                && Row.isSpace(row.cells().get(first).charAt(0));
        line.namesPart = RowLabels.namesPart(text);
        line.beginsInLowerCase = !text.isEmpty() && (Character.isLowerCase(text.charAt(0)) || text.charAt(0) == '(');
        line.set(Sign.BOLD, row.marks().bold());
        line.set(Sign.SUM_FORMULA, row.hasSum());
        line.set(Sign.STATISTIC_WORD, RowLabels.isStatistic(text));
        if (label >= 0) {
            readLabel(row.text(label), line);
            line.label = row.text(label).hashCode();
        }
        // A group may be named by a number, such as a size or a year.
        boolean isName = filled == 1
                && shape.used() > 2
                && (row.isBanner()
                        || (first == 0
                                && kinds[0] == CellKind.NUMBER
                                && (row.marks().bold() || UnitRows.isYear(figures[0]))));
        line.set(Sign.CAPTIONS, isApart(line) && hasCaptions(row, text));
        boolean hasValues = !isName && !line.has(Sign.CAPTIONS) && (values > 0 || (words > 0 && shape.hasValue(row)));
        if (isName || line.has(Sign.CAPTIONS)) {
            Arrays.fill(figures, Double.NaN);
        }
        line.set(hasValues || (row.hasSum() && !isName) ? Sign.VALUES : Sign.NO_VALUES, true);
        line.set(Sign.NO_NUMBERS, hasValues && !row.hasSum() && hasNoNumber());
        line.set(Sign.BALANCE_WORD, hasValues && label < 0 && hasBalanceWord(row));
        readNames(row, label, line);
        if (!line.has(Sign.NAMED) || !hasValues || words > 0 || filled <= 2 || text.endsWith(":")) {
            readOddities(row, text, line);
        }
        line.look = 31 * (31 * line.look + line.depth) + (line.has(Sign.BOLD) ? 1 : 0) + (line.isLabelled() ? 2 : 0);
        line.name = naming.length == 0 ? 0 : row.text(naming[naming.length - 1]).hashCode();
        above = Optional.of(new Above(row, label, line));
        return figures;
    }

    private boolean hasBalanceWord(Row row) {
        for (int at = 0; mayBePayments && at < naming.length; at++) {
            String text = kinds[naming[at]] == CellKind.TEXT ? row.text(naming[at]) : "";
            // "Übertrag" is also a transfer.
            if (RowLabels.namesBalance(text) && !Vocabulary.starts(Meaning.CARRIED, text)) {
                return true;
            }
        }
        return false;
    }

    /** The texts of a payment, for {@link Figures#setPurposeOfLast}. */
    int purpose(Row row) {
        int hash = 0;
        for (int at = 0; mayBePayments && at < naming.length; at++) {
            if (kinds[naming[at]] == CellKind.TEXT && naming[at] != sideField) {
                hash = row.text(naming[at]).chars().reduce(hash, Figures::purposeWith);
            }
        }
        return hash;
    }

    /** See {@link Figures#side}. */
    int side(Row row) {
        return sideField < 0 ? 0 : SideWords.signOf(row.text(sideField));
    }

    /** Whether no row is directly above a line. */
    private boolean isApart(Line line) {
        return line.hasAny(Sign.AT_START, Sign.AFTER_GAP)
                || above.filter(other -> other.line.has(Sign.NO_VALUES)).isPresent();
    }

    private boolean hasNoNumber() {
        for (double figure : figures) {
            if (!Double.isNaN(figure)) {
                return false;
            }
        }
        return true;
    }

    /** A firm may be called "Total Energy Ltd", and its subtotal too. */
    private static void readLabel(String label, Line line) {
        if (RowLabels.isStatistic(label)) {
            line.set(Sign.STATISTIC_WORD, true);
        } else {
            boolean isFirm = Vocabulary.occursIn(Meaning.LEGAL_FORM, label);
            boolean isSure = TotalLabel.of(label) == TotalLabel.SURE || RowLabels.isTotalOfSomething(label);
            line.set(isSure && !isFirm ? Sign.TOTAL_WORD : Sign.TOTAL_AMONG_WORDS, true);
            line.set(Sign.USUAL_NAME, isFirm || (!isSure && Vocabulary.occursIn(Meaning.TOTAL_IN_NAMES, label)));
        }
    }

    /** Whether a line repeats what a header may have below its names: years, scales in brackets, or 1, 2, 3. */
    private boolean hasCaptions(Row row, String first) {
        int years = 0;
        int thousands = 0;
        for (double figure : figures) {
            years += UnitRows.isYear(figure) ? 1 : 0;
            thousands += figure == -1_000 ? 1 : 0;
        }
        if (years > 1
                && years == values
                && naming.length > 0
                && IntStream.of(naming).allMatch(row::isBlank)) {
            return NumberedHeader.hasYears(
                    Stream.concat(Stream.of(row), examples.stream()).toList(), 0, shape);
        }
        boolean mayBeNumbered =
                first.length() < 4 && (first.contains("1") || first.equals("А")) && UnitRows.isNumbering(row);
        return (mayBeNumbered
                        || thousands > 0
                        || (values == 0
                                && words > 1
                                && row.text(row.extent() - 1).startsWith("(")))
                && UnitRows.matches(row, shape);
    }

    /** Counts the cells, and returns their pattern. A label of a total may stand in any field. */
    private int readCells(Row row, int label) {
        filled = 0;
        values = 0;
        words = 0;
        marks = 0;
        int pattern = 0;
        int column = 0;
        boolean isShifted = row.misquoted() || (row.size() > kinds.length && row.extent() > kinds.length);
        for (int field = 0; field < Math.max(kinds.length, row.size()); field++) {
            CellKind wanted = field < kinds.length ? kinds[field] : CellKind.TEXT;
            boolean isBlank = row.isBlank(field);
            double figure = wanted == CellKind.NUMBER && !isBlank ? numbers.read(row, field) : Double.NaN;
            CellKind kind = isBlank ? CellKind.EMPTY : kindOf(row, field, wanted, figure);
            filled += isBlank ? 0 : 1;
            pattern = 31 * pattern + (kind == CellKind.EMPTY ? 0 : field + 1);
            if (wanted.isTyped() && !isBlank && field != label) {
                values += kind == wanted ? 1 : 0;
                marks += kind == CellKind.EMPTY ? 1 : 0;
                words += kind != wanted && kind != CellKind.EMPTY ? 1 : 0;
            }
            // A date that has a column and a line of its own holds for the rows below it.
            values += wanted == CellKind.EMPTY
                            && !isBlank
                            && row.filled() == 1
                            && CellKind.of(row, field) == CellKind.TIME
                    ? 1
                    : 0;
            if (wanted == CellKind.NUMBER) {
                boolean isUnreadable = isShifted
                        || row.type(field).isFaulty()
                        || (kind != CellKind.EMPTY && Double.isNaN(figure) && field != label);
                figures[column++] = isUnreadable ? Figures.UNREADABLE : figure;
            }
        }
        return pattern;
    }

    /** A time may be a number, or have a format that only its contract knows. */
    private static CellKind kindOf(Row row, int field, CellKind wanted, double figure) {
        return switch (wanted) {
            case NUMBER -> Double.isNaN(figure) ? CellKind.amongFigures(row, field) : wanted;
            case TIME ->
                row.type(field).isTime() || Character.isDigit(row.text(field).charAt(0))
                        ? wanted
                        : CellKind.of(row, field);
            case TEXT, EMPTY -> CellKind.TEXT;
        };
    }

    private static int firstFilled(Row row) {
        int field = 0;
        while (field < row.size() - 1 && row.isBlank(field)) {
            field++;
        }
        return field;
    }

    private void readNames(Row row, int label, Line line) {
        int others = 0;
        int named = 0;
        boolean lacksOnlyFirst = true;
        for (int field : naming) {
            if (field != label) {
                boolean names = Remarks.identifies(row, field);
                lacksOnlyFirst &= names || named == 0;
                others++;
                named += names ? 1 : 0;
            }
        }
        boolean hasValues = line.has(Sign.VALUES);
        boolean lacks = named < others && 2 * named <= others;
        line.set(Sign.LACKS_NAMES, lacks && hasValues);
        line.set(Sign.CONTINUES, lacks && hasValues && named > 0 && label < 0 && lacksOnlyFirst);
        line.set(Sign.NO_NAME, lacks && named == 0 && (others > 2 || label < 0) && (filled > 1 || hasValues));
        boolean isFilled = (others > 1 && row.size() >= kinds.length) || (words == 0 && filled > 2);
        line.set(
                Sign.NAMED,
                (!lacks && filled > 1 && (hasValues || isFilled))
                        || (!hasValues && named > 0 && isFilled && 2 * filled > shape.used()));
        // The row of an article "SUM-77" may lack a remark, as any other row may.
        boolean hasNames = others > 0 && (named == others || (!lacks && line.has(Sign.TOTAL_AMONG_WORDS)));
        line.set(
                Sign.OWN_NAMES,
                label >= 0
                        && hasNames
                        && above.filter(other -> sharesNames(row, label, other.row))
                                .isEmpty());
        // A total shares the name of its group, or its unit, with the row above or below.
        above.filter(other -> other.line.has(Sign.OWN_NAMES) && sharesNames(other.row, other.label, row))
                .ifPresent(other -> other.line.set(Sign.OWN_NAMES, false));
    }

    /** Whether all names that a record has beside its label are those of its neighbour. */
    private boolean sharesNames(Row row, int label, Row neighbour) {
        return IntStream.of(naming)
                .filter(field -> field != label && Remarks.identifies(row, field))
                .allMatch(field -> row.text(field).equals(neighbour.text(field)));
    }

    /** Whether a record has several names, and one word for all of its values. The line gets that word. */
    private boolean readStandIn(Row row, Line line) {
        List<String> written = IntStream.range(0, kinds.length)
                .filter(field -> kinds[field] == CellKind.NUMBER && CellKind.amongFigures(row, field) == CellKind.TEXT)
                .mapToObj(row::text)
                .distinct()
                .toList();
        List<String> names = IntStream.of(naming)
                .filter(field -> Remarks.identifies(row, field))
                .mapToObj(row::text)
                .toList();
        line.word = written.hashCode();
        line.allNames = names.hashCode();
        return written.size() == 1 && names.size() > 1 && !line.isLabelled();
    }

    private void readOddities(Row row, String text, Line line) {
        boolean hasValues = line.has(Sign.VALUES);
        boolean isFull = filled >= shape.used();
        if (line.has(Sign.CAPTIONS)) {
            line.set(Sign.NAMED, false);
            return;
        }
        if (row.length() > MAX_REMARK_LENGTH || (isFull && (shape.used() < 2 || (hasValues && words == 0)))) {
            line.set(Sign.FULL, true);
            return;
        }
        boolean isShort = !row.isOfSheet() && row.size() < kinds.length;
        // "Travel: taxi" and "#4" are also names of rows.
        boolean mayBeRemark =
                !hasValues || values == 0 || hasNoNumber() || text.endsWith(":") || (isShort && filled <= 2);
        boolean isMarked =
                mayBeRemark && !line.isLabelled() && Remarks.isMarked(row) && !Remarks.isNumberedItem(row, frame);
        line.set(Sign.NOTE_MARK, isMarked || (!hasValues && line.has(Sign.TOTAL_WORD)));
        line.set(Sign.FULL, isFull && !(isMarked && !hasValues && hasTypes));
        line.set(
                Sign.NAMED,
                line.has(Sign.NAMED) && (isFull || !(isMarked || (words > 0 && (isShort || words >= values)))));
        line.set(Sign.MARKS, !hasValues && marks > 0 && !isMarked);
        line.set(Sign.WORDS, words > 0 && words >= values);
        line.set(Sign.STAND_IN, words > 0 && !isMarked && !isShort && readStandIn(row, line));
        line.set(Sign.SHORT, isShort);
        line.set(Sign.STRAY, isShort && !hasValues && !row.isBlank(0));
        line.set(Sign.COMMENT, isShort && mayBeRemark && text.startsWith("#"));
        line.set(Sign.SPARSE, filled <= 2 && shape.used() > 3);
        line.set(Sign.ZEROS, line.has(Sign.NO_NAME) && row.texts().stream().allMatch("0"::equals));
        if (!hasValues) {
            line.set(Sign.FITS_COLUMN, filled == 1 && texts.fit(text, firstFilled(row)));
            line.set(Sign.LONE, filled == 1);
            line.set(Sign.LONE_OF_MANY, filled == 1 && hasTypes && (shape.used() > 3 || naming.length > 1));
            line.set(Sign.LONE_OF_FEW, filled == 1 && !isShort && (!hasTypes || shape.used() < 3));
            line.set(Sign.BANNER, row.isBanner());
            line.set(Sign.INTRODUCTION, filled == 1 && line.namesPart);
            line.set(Sign.COLON, text.endsWith(":"));
            line.set(
                    Sign.PROSE,
                    Vocabulary.wordsOf(String.join(" ", row.texts())).split(" ", -1).length >= MIN_PROSE
                            && (filled <= 2 || isShort));
            line.set(Sign.CAPITALS, RowLabels.isInCapitals(text));
        }
    }
}
