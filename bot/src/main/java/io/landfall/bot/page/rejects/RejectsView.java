package io.landfall.bot.page.rejects;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.ledger.RejectOverview;
import io.landfall.contract.ledger.RejectOverview.Cause;
import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the page of rejected rows shows, and the addresses of its actions.
 *
 * @param etag changes whenever the file has been processed again
 */
public record RejectsView(RejectedRows found, RejectOverview overview, String etag) {
    /** Up to so many rows are quickly corrected one by one. */
    public static final int FEW_ROWS = 10;

    private static final int PAGE_ROWS = 50;
    private static final int MAX_OPEN_COLUMNS = 12;
    private static final int MIN_WIDTH = 6;
    private static final int MAX_WIDTH = 26;

    /** The job of an older release lists its first rows without an overview. */
    static RejectsView of(RejectedRows found, String etag) {
        return new RejectsView(
                found,
                found.overview()
                        .orElseGet(() -> new RejectOverview(
                                found.columns().stream().collect(Collectors.toMap(name -> name, name -> name)),
                                List.of(),
                                Filter.ALL,
                                0,
                                found.all(),
                                List.of(),
                                List.of())),
                etag);
    }

    /**
     * A rejected row.
     *
     * @param reason what is wrong with it, without its place
     * @param cells its first cells and the faulty ones
     * @param folded the others: recordings have hundreds
     */
    public record Line(RejectedRows.Row row, RowPlace place, Message reason, List<Cell> cells, List<Cell> folded) {}

    /** A cell, with the width of its column in characters. */
    public record Cell(String column, String title, String text, boolean isFaulty, int width) {
        /** Whether it needs several lines. */
        public boolean isLong() {
            return text.length() > MAX_WIDTH || text.contains("\n") || text.contains("\r");
        }
    }

    /** The rows of this page. */
    public List<Line> lines() {
        List<RejectedRows.Row> rows = found.rows().stream().limit(PAGE_ROWS).toList();
        int[] widths = IntStream.range(0, found.columns().size())
                .map(column -> rows.stream()
                        .mapToInt(row ->
                                Math.min(MAX_WIDTH, row.texts().get(column).length()))
                        .reduce(MIN_WIDTH, Math::max))
                .toArray();
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private Line line(RejectedRows.Row row, int[] widths) {
        List<Cell> cells = new ArrayList<>();
        List<Cell> folded = new ArrayList<>();
        for (int column = 0; column < widths.length; column++) {
            String name = found.columns().get(column);
            String title = overview.titles().get(name);
            if (title != null) {
                Cell cell = new Cell(
                        name, title, row.texts().get(column), row.faulty().contains(column), widths[column]);
                (cell.isFaulty() || cells.size() < MAX_OPEN_COLUMNS ? cells : folded).add(cell);
            }
        }
        long line = row.line().orElse(row.row());
        Map<String, Object> values = row.coded().values();
        return values.get("sheet") instanceof String sheet && values.get("reason") instanceof Message reason
                ? new Line(row, new RowPlace(sheet, line), reason, cells, folded)
                : new Line(row, new RowPlace("", line), row.coded(), cells, folded);
    }

    /** Whether each fault of a row is one of many that a single replacement mends. False for rows that a person has asked to see. */
    public boolean isOneOfMany(Line line) {
        List<Cell> faulty = line.cells().stream().filter(Cell::isFaulty).toList();
        return overview.filter().equals(Filter.ALL)
                && overview.skip() == 0
                && !faulty.isEmpty()
                && faulty.stream()
                        .allMatch(cell -> overview.causes().stream()
                                .anyMatch(cause ->
                                        cause.column().equals(cell.column()) && isFrequent(cause, cell.text())));
    }

    private static boolean isFrequent(Cause cause, String text) {
        return cause.values().stream()
                        .anyMatch(
                                value -> value.rows() > FEW_ROWS && value.text().equals(text))
                || cause.proposals().stream()
                        .anyMatch(proposal -> proposal.rows() > FEW_ROWS
                                && proposal.replacement().applyTo(text).isPresent());
    }

    /** Whether a proposal puts digits in place of letters, which look almost the same. */
    public static boolean addsDigits(Replacement proposed) {
        return proposed.by().chars().filter(Character::isDigit).count()
                > proposed.text().chars().filter(Character::isDigit).count();
    }

    /** The address of the page. */
    public String path() {
        return "/rejects/" + found.file().dataset() + "/" + found.file().fileId();
    }

    /** The page with the rows of a cause, or of one of its values. */
    public String rowsOf(Cause cause, Optional<String> value) {
        return list(filter(cause, value), 0);
    }

    /** A later or an earlier page. */
    public String page(int step) {
        return list(overview.filter(), Math.max(0, overview.skip() + (long) step * PAGE_ROWS));
    }

    private String list(Filter filter, long skip) {
        return path() + query(filter.addTo(Verb.REJECTS.with(Argument.SKIP, skip))) + "#rows";
    }

    /** Replaces in the column of a cause what a form says. */
    public String substitute(Cause cause) {
        return action(ofFile(Verb.SUBSTITUTE).with(Argument.COLUMN, cause.column()));
    }

    public String substitute(Replacement proposed) {
        return action(ofFile(Verb.SUBSTITUTE)
                .with(Argument.COLUMN, proposed.column())
                .with(Argument.VALUE, proposed.text())
                .with(Argument.PART, proposed.part())
                .with(Argument.BY, proposed.by()));
    }

    /** Takes a replacement out of the contract. */
    public String stop(Replacement lasting) {
        return action(Verb.UNSUBSTITUTE.with(Argument.COLUMN, lasting.column()).with(Argument.VALUE, lasting.text()));
    }

    /** Saves changed cells. */
    public String correct() {
        return action(ofFile(Verb.CORRECT));
    }

    /** Drops the rows of a cause, or of one of its values. */
    public String drop(Cause cause, Optional<String> value) {
        return action(filter(cause, value).addTo(ofFile(Verb.DROP)));
    }

    public String drop(Line line) {
        return action(ofFile(Verb.DROP)
                .with(Argument.LINES, Long.toString(line.place().line()))
                .with(Argument.ROW, line.row().row()));
    }

    private static Filter filter(Cause cause, Optional<String> value) {
        return new Filter(Optional.of(cause.column()), Optional.of(cause.rule()), value);
    }

    private Request ofFile(Verb verb) {
        return verb.with(Argument.GENERATION, (long) found.file().generation());
    }

    private String action(Request request) {
        return path() + "/" + request.verb().word() + query(request);
    }

    private static String query(Request request) {
        return request.arguments().entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", "?", ""));
    }
}
