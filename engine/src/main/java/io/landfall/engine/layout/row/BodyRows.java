package io.landfall.engine.layout.row;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.LeftOut.Kind;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Total;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.question.Advice;
import io.landfall.engine.question.LineQuestions;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Sorts the records below the header into rows and lines that are left out. A loose line is judged by what follows it. */
public final class BodyRows {
    /** More loose lines in a row are data. */
    private static final int MAX_PENDING = 200;

    private static final int MAX_REMARK_LENGTH = 10_000;

    private final Frame frame;
    private final RowShape shape;
    private final Totals totals;
    private final FormRows form;
    private final boolean hasTotals;
    private final LineAccount account = new LineAccount();
    private final List<Loose> pending = new ArrayList<>();
    private final Set<List<String>> repeatable = new HashSet<>();
    private final Set<String> firstWords = new HashSet<>();
    private final Set<Long> groupSums;
    private final Decisions decisions;
    private final Review review;
    private Optional<Boolean> hasEnded = Optional.empty();
    private long rows;
    private long gaps;
    private boolean hasHeadings;
    private boolean afterRule;
    private boolean afterTotal;
    private Optional<Row> previous = Optional.empty();
    private Optional<Row> total = Optional.empty();
    private Optional<Row> leadingTotal = Optional.empty();

    private record Loose(Row row, boolean isApart) {}

    /** What is left out of a body. */
    public record Sorted(LineAccount account, Optional<Total> total) {}

    /**
     * The part that a second look has in sorting.
     *
     * @param leftOut the lines that it has found to be no rows
     * @param isData whether a line is marked as a row
     * @param rows receives each row of data
     * @param groups receives each line that is left out as the name of a group
     */
    public record Review(Map<Long, Kind> leftOut, LongPredicate isData, Consumer<Row> rows, Consumer<Row> groups) {}

    private BodyRows(
            Frame frame,
            RowShape shape,
            Totals totals,
            boolean hasTotals,
            Set<Long> groupSums,
            Decisions decisions,
            Review review) {
        this.review = review;
        this.groupSums = groupSums;
        this.decisions = decisions;
        this.frame = frame;
        this.shape = shape;
        this.totals = totals;
        this.form = new FormRows(frame, shape);
        this.hasTotals = hasTotals;
        Stream.of(frame.titles(), frame.header(), frame.units())
                .flatMap(List::stream)
                .filter(row -> row.filled() > 0
                        && !(shape.hasValue(row) && frame.titles().contains(row)))
                .forEach(row -> {
                    repeatable.add(keys(row));
                    row.texts().forEach(text -> firstWords.add(text.toLowerCase(Locale.ROOT)));
                });
    }

    public static Sorted sort(
            Grid body, Frame frame, RowShape shape, Decisions decisions, boolean sampled, Review review)
            throws IOException {
        boolean[] hasTotals = {false};
        body.read(row -> {
            hasTotals[0] = Totals.isCandidate(row, shape);
            return !hasTotals[0];
        });
        BodyRows rows = new BodyRows(
                frame,
                shape,
                new Totals(shape, frame.names(), decisions, sampled),
                hasTotals[0],
                GroupSums.find(body, frame, shape),
                decisions,
                review);
        body.read(row -> {
            rows.take(row);
            rows.previous = Optional.of(row);
            return true;
        });
        return rows.finish();
    }

    private static List<String> keys(Row row) {
        return row.cells().subList(0, row.extent()).stream().map(HeaderKey::of).toList();
    }

    private void take(Row row) throws UnreadableFileException {
        boolean isBlank = row.extent() == 0 || form.isSpare(row, previous);
        Kind known = review.leftOut().isEmpty() ? null : review.leftOut().get(row.line());
        if (known != null) {
            account.skip(row, known);
            totals.mark();
        } else if (review.isData().test(row.line())) {
            continueRows(row);
        } else if (isBlank
                && (row.misquoted()
                        || (shape.width() == 1
                                && !row.isOfSheet()
                                && row.cells().equals(List.of(""))))) {
            data(row);
        } else if (isBlank || (Remarks.isSeparator(row) && (shape.width() > 1 || rows == 0))) {
            account.skip(row, isBlank ? Kind.BLANK : Kind.SEPARATOR);
            afterRule = true;
        } else if (hasEnded.orElse(false)
                || Remarks.isBalance(row, shape)
                || (form.isBeside(row) && !decisions.policy().neverWaits())) {
            account.skip(row, Kind.FOOTER);
        } else if (groupSums.contains(row.line())) {
            review.groups().accept(row);
            account.skip(row, Kind.SUBTOTAL);
            totals.mark();
        } else if (isRepeatedHeader(row)) {
            settleBlockTitles();
            settleAsFooter();
            account.skip(row, Kind.REPEATED_HEADER);
            totals.mark();
        } else if (isBelowTotal(row)) {
            loose(row);
        } else if (hasTotals && totals.take(row)) {
            total(row);
        } else if ((Remarks.isLoose(row, shape)
                        || continuesRemarks(row)
                        || ((!pending.isEmpty() || isApart(row)) && isNames(row)))
                && pending.size() < MAX_PENDING) {
            loose(row);
        } else {
            data(row);
        }
    }

    private boolean isRepeatedHeader(Row row) throws UnreadableFileException {
        if (!firstWords.contains(row.text(row.extent() - 1).toLowerCase(Locale.ROOT))
                || (shape.width() == 1 && !shape.hasTypes())) {
            return false;
        }
        List<String> keys = keys(row);
        if (!repeatable.contains(keys)
                && shape.fit(row).isWords()
                && frame.header().size() == 1
                && Set.copyOf(keys).equals(Set.copyOf(keys(frame.header().get(0))))) {
            throw new UnreadableFileException(
                    "columns-change", Message.of("reading.columns-change").with("line", row.line()));
        }
        return repeatable.contains(keys);
    }

    /** Such as the tax that an invoice names below its total. */
    private boolean isBelowTotal(Row row) {
        return afterTotal
                && pending.size() < MAX_PENDING
                && shape.identifying().size() > 1
                && row.filled() == 2
                && shape.used() > 3
                && (Totals.labelField(row) < 0 || pending.stream().anyMatch(loose -> shape.hasValue(loose.row())));
    }

    /** A footnote with a comma and a year in it has a number in a field of numbers. */
    private boolean continuesRemarks(Row row) {
        if (row.isOfSheet()) {
            return isSignature(row);
        }
        return !pending.isEmpty()
                && pending.get(0).isApart()
                && Remarks.isMarked(pending.get(0).row())
                && row.size() < shape.width()
                && CellKind.of(row.text(0)) == CellKind.TEXT;
    }

    /** Signatures are apart from the table, and have their dates in any column. */
    private boolean isSignature(Row row) {
        if (rows == 0
                || shape.used() <= 2
                || !(pending.isEmpty() ? isApart(row) : pending.get(0).isApart())) {
            return false;
        }
        return row.filled() == 1
                || (row.filled() < shape.used()
                        && shape.numbers(row).isEmpty()
                        && (Remarks.isMarked(row)
                                || (!pending.isEmpty()
                                        && (Remarks.isMarked(pending.get(0).row())
                                                || isNames(pending.get(0).row())))));
    }

    private boolean isNames(Row row) {
        return rows > 0
                && row.filled() > 1
                && !shape.hasValue(row)
                && (shape.fit(row).isWords()
                        || (row.isOfSheet() && shape.hasTypes() && !hasHeadings && Totals.labelField(row) < 0));
    }

    private boolean isApart(Row row) {
        boolean isGap =
                previous.filter(before -> before.line() + 1 < row.line() && Frame.lineAfter(before) < row.line())
                                .isPresent()
                        && 2 * gaps <= rows;
        return afterRule || afterTotal || isGap;
    }

    private void loose(Row row) throws UnreadableFileException {
        if (row.length() > MAX_REMARK_LENGTH) {
            data(row);
            return;
        }
        pending.add(new Loose(row, isApart(row)));
        afterRule = false;
    }

    private void total(Row row) throws UnreadableFileException {
        settleBeforeData();
        demoteTotal();
        if (rows == 0) {
            leadingTotal = Optional.of(row);
        } else {
            total = Optional.of(row);
            afterTotal = true;
        }
    }

    /** A total that rows or another total follow is a subtotal. */
    private void demoteTotal() throws UnreadableFileException {
        if (total.isPresent()) {
            account.skip(total.get(), Kind.SUBTOTAL);
            total = Optional.empty();
        }
    }

    /** Other names above further values may begin another table. One answer holds for the file. */
    private boolean beginsSecondTable(Row next) throws UnreadableFileException {
        Row names = pending.get(pending.size() - 1).row();
        if (isNames(names) && (shape.fit(names).isWords() || next.filled() <= names.filled() + 1)) {
            return endsAt(names);
        }
        Optional<Row> earlier =
                FormRows.headerAmong(pending.stream().map(Loose::row).toList());
        return earlier.isPresent() ? endsAt(earlier.get()) : hasEnded.orElse(false);
    }

    private boolean endsAt(Row names) throws UnreadableFileException {
        if (hasEnded.isEmpty() && pending.get(0).isApart()) {
            Question question = LineQuestions.secondTable(names.line(), names.texts(), keys(names), Advice.LEAVE_OUT);
            hasEnded = Optional.of(decisions.decide(question, Totals.KEEP).equals(Totals.LEAVE_OUT));
        }
        return hasEnded.orElse(false);
    }

    private void data(Row row) throws UnreadableFileException {
        if (!pending.isEmpty() && beginsSecondTable(row)) {
            settleAsFooter();
            account.skip(row, Kind.FOOTER);
            return;
        }
        continueRows(row);
    }

    private void continueRows(Row row) throws UnreadableFileException {
        if (!pending.isEmpty() && rows > 0 && isItemBefore(row)) {
            pending.forEach(loose -> add(loose.row()));
            pending.clear();
        }
        settleBeforeData();
        demoteTotal();
        gaps += previous.isPresent() && previous.get().line() + 1 < row.line() ? 1 : 0;
        afterRule = false;
        afterTotal = false;
        add(row);
    }

    private void add(Row row) {
        review.rows().accept(row);
        rows++;
        if (hasTotals) {
            totals.add(row);
        }
    }

    private void settleBeforeData() throws UnreadableFileException {
        for (Loose loose : pending) {
            Row row = loose.row();
            if (isHeading(loose)) {
                hasHeadings = true;
                review.groups().accept(row);
                account.skip(row, Kind.GROUP_HEADING);
                totals.mark();
            } else if (row.text(0).startsWith("#") && row.size() < shape.width()) {
                account.skip(row, Kind.FOOTER);
            } else {
                add(row);
            }
        }
        pending.clear();
    }

    /** Groups begin directly below the header, or after a gap. A lone word among the rows may be a damaged row. */
    private boolean isHeading(Loose loose) {
        Row row = loose.row();
        if (row.filled() > 1
                || pending.size() > 3
                || (!row.isBanner() && row.texts().get(0).chars().noneMatch(Character::isLetter))) {
            return false;
        }
        if (hasHeadings || (row.isBanner() && shape.used() > 2)) {
            return true;
        }
        if (!Remarks.couldBeData(row, shape)) {
            return rows == 0 || loose.isApart();
        }
        long lone = frame.below().stream().filter(other -> other.filled() == 1).count();
        long complete = frame.below().stream()
                .filter(other -> other.filled() >= shape.used() - 1)
                .count();
        return (rows == 0 || (row.isOfSheet() && afterTotal))
                && shape.hasTypes()
                && shape.used() > 2
                && lone > 1
                && complete >= 2 * lone
                && 10 * (lone + complete) >= 7L * frame.below().size();
    }

    /** Short lines directly above a repeated header name the next block. */
    private void settleBlockTitles() throws UnreadableFileException {
        if (decisions.policy().asksAboutContent()
                && shape.hasTypes()
                && pending.stream().allMatch(loose -> 2 * loose.row().size() < shape.width())) {
            for (Loose loose : pending) {
                account.skip(loose.row(), Kind.GROUP_HEADING);
            }
            pending.clear();
        }
    }

    /** In an outline, a name at the level of the items around it is an item without figures. */
    private boolean isItemBefore(Row next) {
        return decisions.policy().asksAboutContent()
                && shape.identifying().size() == 1
                && next.marks().outline() > 0
                && !hasHeadings
                && pending.stream()
                        .allMatch(loose -> !loose.isApart()
                                && loose.row().marks().equals(next.marks())
                                && !loose.row().isBlank(shape.identifying().get(0)));
    }

    private void settleAsFooter() throws UnreadableFileException {
        boolean begun = afterTotal || hasEnded.orElse(false);
        for (Loose loose : pending) {
            begun |= Remarks.beginsFooter(loose.row(), shape, loose.isApart())
                    && (loose.isApart() || !Remarks.isNumberedItem(loose.row(), frame));
            if (begun) {
                account.skip(loose.row(), Kind.FOOTER);
            } else {
                add(loose.row());
            }
        }
        pending.clear();
    }

    private Sorted finish() throws UnreadableFileException {
        Optional<Row> names =
                FormRows.headerAmong(pending.stream().map(Loose::row).toList());
        if (names.isPresent() && pending.get(0).isApart() && !decisions.policy().neverWaits() && !endsAt(names.get())) {
            settleBeforeData();
        }
        settleAsFooter();
        if (total.isPresent()) {
            account.skip(total.get(), Kind.TOTAL);
        }
        if (totals.finish().isEmpty() && leadingTotal.isPresent()) {
            account.skip(leadingTotal.get(), Kind.TOTAL);
        }
        return new Sorted(account, totals.last());
    }
}
