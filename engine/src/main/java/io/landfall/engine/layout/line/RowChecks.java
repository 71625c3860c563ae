package io.landfall.engine.layout.line;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.Kind;
import io.landfall.contract.reading.Check.State;
import io.landfall.contract.reading.LeftOut;
import io.landfall.engine.layout.row.FormRows;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.layout.sum.Clues;
import io.landfall.engine.layout.sum.SumFinder;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Checks the rows that a reading takes, whichever signs or answers chose them. {@link StatedSums} checks their totals. */
final class RowChecks {
    /** Fewer lines above the header may fit the rows by chance, or be a summary. */
    private static final int MIN_ROWS_IN_TITLE = 3;

    private RowChecks() {}

    /** Searches the rows alone, if any figures were left out or kept against their evidence. A person's answer stands. */
    static Check noSums(Body body, LineDoubts doubts) throws IOException {
        if (body.figures.columns() == 0 || Evidence.hasOnlyRows(body)) {
            return new Check(Kind.NO_SUMS_AMONG_ROWS, State.NOT_APPLICABLE);
        }
        Clues rows = new Clues() {
            @Override
            public double hint(int line) {
                Line row = body.lines.get(line);
                return row.isFixed || row.has(Sign.ABOVE_ITS_PART) ? Double.NEGATIVE_INFINITY : 0;
            }

            @Override
            public boolean isIgnored(int line) {
                return !body.lines.get(line).isRow();
            }
        };
        boolean isUntouched =
                body.lines.stream().allMatch(line -> line.isRow() ? !line.isProven : !body.hasAmount(line));
        Stream<Line> found = isUntouched
                ? Stream.empty()
                : SumFinder.find(body.figures, rows).stream().map(sum -> body.lines.get(sum.line()));
        List<Line> sums = Stream.concat(doubts.assumed.stream().filter(line -> line.isProven), found)
                .distinct()
                .toList();
        if (!sums.isEmpty()) {
            return new Check(
                    Kind.NO_SUMS_AMONG_ROWS,
                    State.FAILS,
                    Message.of("check.lines").with("count", sums.size()).with("lines", body.named(sums)));
        }
        if (doubts.keepsUnprovenTotals || doubts.answered.stream().anyMatch(line -> line.isProven)) {
            return new Check(Kind.NO_SUMS_AMONG_ROWS, State.NOT_APPLICABLE);
        }
        return body.figures.isFolded()
                ? new Check(Kind.NO_SUMS_AMONG_ROWS, State.NOT_CHECKED, Message.of("check.sample"))
                : new Check(Kind.NO_SUMS_AMONG_ROWS, State.HOLDS);
    }

    /** Fails for lines above the header or among the notes that have all that a row has, unless a person left them out. */
    static Check nothingLeft(Body body, boolean isMarked) {
        List<Row> titles = body.frame.titles();
        List<Row> list = FormRows.headerAmong(titles).stream()
                .flatMap(names -> titles.stream()
                        .skip(titles.indexOf(names) + 1L)
                        .takeWhile(row -> row.filled() == names.filled()
                                && row.extent() == names.extent()
                                && FormRows.hasNumber(row)))
                .toList();
        List<Long> above = body.frame.titles().stream()
                .filter(row -> isLikeARow(row, body.shape) || list.contains(row))
                .map(Row::line)
                .toList();
        List<Long> left = Stream.concat(
                        above.size() < MIN_ROWS_IN_TITLE || isMarked ? Stream.empty() : above.stream(),
                        body
                                .where(line -> !line.isFixed
                                        && line.role == Role.NOTE
                                        && line.isUsual()
                                        && body.hasAmount(line))
                                .stream()
                                .map(line -> line.number))
                .toList();
        return left.isEmpty()
                ? new Check(Kind.NOTHING_LEFT_BEHIND, State.HOLDS)
                : new Check(
                        Kind.NOTHING_LEFT_BEHIND,
                        State.FAILS,
                        Message.of("check.nothing-left.lines").with("lines", Phrases.first(left, LeftOut.MAX_NAMED)));
    }

    private static boolean isLikeARow(Row row, RowShape shape) {
        RowShape.Fit fit = shape.fit(row);
        return shape.used() > 2
                && row.filled() >= shape.used()
                && fit.good() > 0
                && fit.bad() == 0
                && !row.text(0).endsWith(":");
    }

    /** Fails for an amount that several lists have. */
    static Check countsOnce(Body body, Breakdown breakdown) throws IOException {
        return new Check(
                Kind.OWN_TOTAL,
                State.FAILS,
                Message.of("check.own-total.lists")
                        .with("lines", body.named(List.of(breakdown.total())))
                        .with("count", breakdown.lists()));
    }
}
