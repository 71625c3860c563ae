package io.landfall.reading.header;

import io.landfall.format.record.Row;
import io.landfall.reading.line.NumberedHeader;
import io.landfall.reading.line.Sign;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.UnitRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the header among the first lines of a table of values. Each line that may end a header is a candidate, and so is no header.
 * A candidate scores its {@link Sign}, and loses for data above it and for other lines of names below it.
 */
public final class HeaderChoice {
    /** How far below the first row of data a header may be. */
    private static final int MAX_DISTANCE = 60;

    /** So many lines above the data are tried. */
    private static final int MAX_ABOVE = 200;

    private static final int MAX_COMMENTS_BETWEEN = 8;

    /** The score from which a header needs no question. */
    private static final double CLEAR = 1;

    private static final Set<Sign> NAMES =
            Set.of(Sign.ALL_NAMES, Sign.SOME_NAMES, Sign.SCATTERED_NAMES, Sign.CAPTIONS_OF_COLUMNS);

    private final List<Row> rows;
    private final RowShape shape;
    private final HeaderStack stack;
    private final List<Seen> seen = new ArrayList<>();
    private final int dataStart;

    /**
     * What one line is like.
     *
     * @param asHeader its best sign of a header, if any
     */
    private record Seen(Optional<Sign> asHeader, boolean fits, boolean isComplete) {
        boolean hasNames() {
            return asHeader.filter(NAMES::contains).isPresent();
        }
    }

    /**
     * The best frame.
     *
     * @param rival the same line as a first row, if that is nearly as likely
     */
    public record Choice(Frame frame, Optional<Frame> rival) {}

    private record Candidate(Frame frame, int last, Sign sign, double score) {}

    private HeaderChoice(List<Row> rows, RowShape shape, boolean isUnsettled) {
        this.rows = rows;
        this.shape = shape;
        this.stack = new HeaderStack(rows, shape);
        int first = -1;
        boolean hasNames = false;
        for (int at = 0; at < rows.size() && (first < 0 || at < first + MAX_DISTANCE); at++) {
            Seen line = classify(at, first < 0, hasNames, isUnsettled);
            seen.add(line);
            hasNames |= line.hasNames();
            first = first < 0
                            && line.fits
                            && line.asHeader.isEmpty()
                            && (hasNames || (3 * rows.get(at).filled() > shape.used() && !isStray(at)))
                    ? at
                    : first;
        }
        this.dataStart = first >= 0
                ? first
                : IntStream.range(0, rows.size())
                        .filter(at -> shape.fit(rows.get(at)).isData())
                        .findFirst()
                        .orElse(0);
    }

    /** The header is unsettled if no contract says that there is one. Weak signs of a header then raise a question. */
    public static Choice among(List<Row> rows, RowShape shape, boolean isUnsettled) {
        HeaderChoice choice = new HeaderChoice(rows, shape, isUnsettled);
        Optional<Candidate> best = IntStream.range(Math.max(0, choice.dataStart - MAX_ABOVE), choice.seen.size())
                .filter(at -> at <= choice.dataStart || at < rows.size() - 1)
                .mapToObj(choice::candidate)
                .flatMap(Optional::stream)
                .max(Comparator.comparingDouble(Candidate::score).thenComparingInt(Candidate::last))
                .filter(candidate -> candidate.score > choice.scoreOfNamesBelow(-1));
        if (best.isEmpty()) {
            return new Choice(choice.withoutHeader(), Optional.empty());
        }
        int last = best.get().last;
        return new Choice(
                best.get().frame,
                Optional.of(Frame.of(rows, last, last))
                        .filter(any -> best.get().sign.asHeader() < CLEAR));
    }

    private Seen classify(int at, boolean isAboveData, boolean isBelowNames, boolean isUnsettled) {
        Row row = rows.get(at);
        RowShape.Fit fit = shape.fit(row);
        boolean isComplete = row.size() == shape.width() && row.filled() >= shape.used();
        if (HeaderStack.isNames(row, shape)) {
            Sign names = row.filled() >= shape.used() ? Sign.ALL_NAMES : Sign.SOME_NAMES;
            return new Seen(
                    Optional.of(names).filter(any -> isAboveData || (names == Sign.ALL_NAMES && !isRepetition(at))),
                    false,
                    isComplete);
        }
        boolean fits = fit.good() > 0
                && fit.good() >= 10 * fit.bad()
                && (fit.bad() == 0 || !isAboveData || isBelowNames || hasBareValue(row))
                && !UnitRows.matches(row, shape)
                && !row.texts().get(0).endsWith(":")
                && !(isBelowNames && describesColumns(row));
        if (!isAboveData || row.filled() == 0 || Remarks.isLabelled(row)) {
            return new Seen(Optional.empty(), fits, isComplete);
        }
        return new Seen(Optional.ofNullable(weakSign(at, fits, isBelowNames, isUnsettled)), fits, isComplete);
    }

    /** Whether a line has numbers that belong to no name, above a line without any, as the helper cells above a title are. */
    private boolean isStray(int at) {
        Row row = rows.get(at);
        return at + 1 < rows.size()
                && !shape.fit(rows.get(at + 1)).isData()
                && !shape.identifying().isEmpty()
                && shape.identifying().stream()
                        .allMatch(field -> row.isBlank(field) || CellKind.of(row, field) == CellKind.NUMBER);
    }

    /** Names such as {@code 1 USD} and {@code 5 kg} read as numbers, but all have letters. */
    private static boolean hasBareValue(Row row) {
        return row.texts().stream()
                .anyMatch(text -> !text.isEmpty() && text.chars().noneMatch(Character::isLetter));
    }

    /** The sign of a header for a line that does not consist of plain names, such as "2024, 2025, 2026". */
    private @Nullable Sign weakSign(int at, boolean fits, boolean isBelowNames, boolean isUnsettled) {
        Row row = rows.get(at);
        boolean followsScale = seen.stream().anyMatch(line -> line.fits && line.isComplete);
        if (NumberedHeader.hasYears(rows, at, shape)
                || (at > 0 && seen.get(at - 1).hasNames() && splitsSpanningName(row, rows.get(at - 1)))) {
            return Sign.CAPTIONS_OF_COLUMNS;
        }
        if (followsScale) {
            return null;
        }
        boolean isMixed =
                !fits && HeaderStack.isFull(row, shape) && (shape.fit(row).bad() > 0 || UnitRows.isNumbering(row));
        if ((fits || isMixed) ? NumberedHeader.isCertain(rows, at, shape) : NumberedHeader.isScale(rows, at, shape)) {
            return NumberedHeader.isEvenScale(rows, at, shape) ? Sign.EVEN_SCALE : Sign.SCALE;
        }
        if (shape.fit(row).good() == 0
                && !UnitRows.matches(row, shape)
                && stack.scattered(at).isPresent()) {
            return Sign.SCATTERED_NAMES;
        }
        if (namesFirstFields(row)) {
            return Sign.FIRST_NAMES;
        }
        boolean mayBeNames = isMixed
                || (fits && (NumberedHeader.isPossible(rows, at, shape) || (isUnsettled && hasEmptyCorner(at))));
        if (!mayBeNames || isBelowNames) {
            return null;
        }
        return NumberedHeader.numbersColumns(rows, at) ? Sign.COLUMN_NUMBERS : Sign.MAYBE_NAMES;
    }

    private Optional<Candidate> candidate(int last) {
        return seen.get(last).asHeader.map(sign -> {
            Frame frame = sign == Sign.FIRST_NAMES
                    ? Frame.of(rows, last, last + 1)
                    : sign == Sign.SCATTERED_NAMES ? stack.scattered(last).orElseThrow() : stack.endingIn(last);
            Row row = rows.get(last);
            double score = sign.asHeader()
                    + scoreOfRowsAbove(frame.titles().size())
                    + scoreOfNamesBelow(last)
                    + Math.max(0, dataStart - last - 1) * Sign.LINE_BETWEEN.asHeader()
                    + (isDistantComment(last) ? Sign.DISTANT_COMMENT.asHeader() : 0)
                    + (last > dataStart && Set.copyOf(row.texts()).size() < row.filled()
                            ? Sign.EQUAL_NAMES.asHeader()
                            : 0)
                    + (isUnits(last) && frame.header().equals(List.of(row)) ? Sign.UNITS.asHeader() : 0);
            return new Candidate(frame, last, sign, score);
        });
    }

    /** Names such as "a", "g" and "h" are units only below other names. */
    private boolean isUnits(int at) {
        int above = at - 1;
        while (above > 0 && rows.get(above).filled() == 0) {
            above--;
        }
        return above >= 0
                && seen.get(above).hasNames()
                && rows.get(above).size() == rows.get(at).size()
                && UnitRows.matches(rows.get(at), shape);
    }

    /** A line such as {@code Station,27612} fits a table too. Complete ones are titles only if they are few, and stand apart. */
    private double scoreOfRowsAbove(int top) {
        List<Seen> titles = seen.subList(0, top);
        int first = IntStream.range(0, top)
                .filter(at -> titles.get(at).fits
                        && titles.get(at).isComplete
                        && titles.get(at).asHeader.isEmpty())
                .findFirst()
                .orElse(-1);
        if (first < 0) {
            return 0;
        }
        Row above = rows.get(top - 1);
        boolean isAloneAboveTitle =
                first < top - 1 && titles.stream().filter(Seen::fits).count() == 1;
        boolean isApart = isAloneAboveTitle
                || above.filled() == 0
                || Frame.lineAfter(above) < rows.get(top).line();
        boolean isTable = shape.width() > 2 && titles.subList(0, first).stream().anyMatch(Seen::hasNames);
        return (isApart && !isTable && 2 * top < rows.size() ? Sign.SETTINGS_ABOVE : Sign.ROWS_ABOVE).asHeader();
    }

    private double scoreOfNamesBelow(int last) {
        return IntStream.range(last + 1, seen.size())
                .filter(at -> seen.get(at).asHeader.isPresent() && !isUnits(at) && !isDistantComment(at))
                .mapToDouble(at -> (seen.get(at).hasNames() ? Sign.NAMES_BELOW : Sign.SCALE_BELOW).asHeader())
                .min()
                .orElse(0);
    }

    private Frame withoutHeader() {
        int first = IntStream.range(0, seen.size())
                .filter(at -> seen.get(at).fits)
                .findFirst()
                .orElse(dataStart);
        while (first > 0
                && rows.get(first - 1).size() == shape.width()
                && shape.fit(rows.get(first - 1)).bad() == 0
                && rows.get(first - 1).filled() > 1
                && !Remarks.isLabelled(rows.get(first - 1))) {
            first--;
        }
        return Frame.of(rows, first, first);
    }

    /** Whether a line without a name has figures only below one name that spans columns, as rates of tax have. */
    private boolean splitsSpanningName(Row row, Row names) {
        return shape.identifying().stream().allMatch(row::isBlank)
                && !shape.identifying().isEmpty()
                && !row.hasSum()
                && CellKind.of(row, 0) != CellKind.TIME
                && IntStream.range(1, shape.width())
                        .anyMatch(field -> !row.isBlank(field)
                                && (names.isBlank(field) || names.text(field).equals(names.text(field - 1))))
                && IntStream.range(0, shape.width())
                        .anyMatch(field -> row.isBlank(field) && shape.kinds().get(field) == CellKind.NUMBER);
    }

    /** Whether a table of values begins with the only row that lacks its first one. */
    private boolean hasEmptyCorner(int at) {
        return rows.size() - at > 3
                && shape.width() > 1
                && shape.kinds().stream().allMatch(CellKind::isTyped)
                && rows.get(at).isBlank(0)
                && rows.get(at).filled() == shape.width() - 1
                && rows.stream().skip(at + 1L).noneMatch(row -> row.isBlank(0));
    }

    /** Such as the number of observations of each series, with its label above the times. */
    private boolean describesColumns(Row row) {
        return shape.kinds().get(0) == CellKind.TIME
                && CellKind.of(row, 0) == CellKind.TEXT
                && row.text(0).chars().noneMatch(Character::isDigit);
    }

    /** Whether a line has only words, for more than half of the fields. */
    private boolean namesFirstFields(Row row) {
        return row.filled() == row.size()
                && 2 * row.size() > shape.width()
                && row.size() < shape.width()
                && shape.fit(row).bad() > 2
                && row.texts().stream().noneMatch(text -> CellKind.of(text).isTyped());
    }

    /** Among many comments, some have about as many words as the table has fields. */
    private boolean isDistantComment(int at) {
        return dataStart - at > MAX_COMMENTS_BETWEEN
                && rows.get(at).text(0).matches("[#*%]")
                && rows.get(at + 1).text(0).startsWith(rows.get(at).text(0));
    }

    private boolean isRepetition(int at) {
        return rows.subList(0, at).stream()
                .anyMatch(row -> row.cells().equals(rows.get(at).cells()));
    }
}
