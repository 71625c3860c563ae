package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The audit of one file. It gets the cells, the stored and rejected rows with their lines, and what people decided.
 *
 * <ol>
 *   <li>{@link RowTally} looks for sums, headers, hidden lines and swapped dates among the rows. It needs no cells.
 *   <li>{@link InventedValues} compares the stored values with their cells.
 *   <li>Each other line must be explained: by {@link SumProofs}, {@link DerivedFigures} or {@link Surroundings}, or by a person.
 *   <li>{@link OwnTotal} compares the file's totals with its rows, and {@link OtherSheet} looks at the sheets that were not read.
 * </ol>
 */
public final class Audit {

    /** The values of at most so many rows are compared with their cells. */
    public static final int MAX_COMPARED_ROWS = 5_000;

    private static final int MAX_AMOUNTS = 3;

    /** A workbook's sums have binary noise beyond so many digits. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    /** A cell such as {@code 1e999} is a code, and would make a sum of a thousand digits. */
    private static final int MAX_SCALE = 40;

    private final List<String> amounts;
    private final List<TableAudit> tables = new ArrayList<>();
    private final List<Finding> faults = new ArrayList<>();
    private final List<Check> checks = new ArrayList<>();
    private final List<Item> items = new ArrayList<>();

    /** A text or a sheet, and how the figure of a field is read from one of its lines. */
    private record Source(
            int entry, String sheet, List<Field> fields, BiFunction<Row, Integer, Optional<BigDecimal>> figures) {}

    /** Takes the titles of the columns of the statement. */
    public Audit(List<String> amounts) {
        this.amounts = List.copyOf(amounts);
    }

    /** The checks of rows that are all the lines of their file, unless their {@link RowTally} has faults. */
    public static List<Check> checksOfRows(AuditedTable.Columns columns, boolean hasSeveralBatches) {
        boolean hasSums = columns.mayHaveSums() && Twice.columns(columns.fields()).length > 0;
        return List.of(
                new Check(Check.Kind.OWN_TOTAL, Check.State.NOT_APPLICABLE),
                new Check(
                        Check.Kind.NO_SUMS_AMONG_ROWS,
                        hasSums ? Check.State.HOLDS : Check.State.NOT_APPLICABLE,
                        hasSums && hasSeveralBatches ? Message.of("audit.window") : Message.NONE),
                new Check(Check.Kind.NOTHING_LEFT_BEHIND, Check.State.HOLDS));
    }

    public void add(AuditedTable table) throws IOException {
        TableAudit audit = new TableAudit(table);
        tables.stream()
                .filter(earlier -> earlier.table.entry() == table.entry() && audit.hasTotalOf(earlier))
                .findFirst()
                .ifPresent(earlier -> report(
                        table.entry(),
                        table.sheet(),
                        new Finding(
                                Finding.Kind.TWICE,
                                List.of(),
                                Message.of("audit.same-total").with("sheet", Cells.shown(earlier.table.sheet())))));
        tables.add(audit);
        Source source = new Source(table.entry(), table.sheet(), table.columns().fields(), audit::value);
        checks.addAll(checksOfRows(table.columns(), !audit.tally.sums().isEmpty()));
        checks.addAll(audit.checks);
        if (audit.rows.first().size() < table.rowCount() - audit.rows.rejected()) {
            checks.add(new Check(
                    Check.Kind.NOTHING_LEFT_BEHIND,
                    Check.State.HOLDS,
                    Message.of("audit.compared").with("rows", audit.rows.first().size())));
        }
        audit.faults.forEach(fault -> report(table.entry(), table.sheet(), fault));
        Map<Kind, List<LeftLine>> byKind = audit.lines.stream()
                .collect(Collectors.groupingBy(line -> kind(line, table.decided()), TreeMap::new, Collectors.toList()));
        byKind.forEach((kind, lines) -> items.add(
                item(kind, source, lines.stream().map(line -> line.row).toList())));
        for (boolean areRows : List.of(true, false)) {
            List<Row> lost = byKind.getOrDefault(Kind.UNPROVEN, List.of()).stream()
                    .filter(line -> line.looksLikeARow == areRows)
                    .map(line -> line.row)
                    .toList();
            reportLost(areRows ? Finding.Kind.LOST_ROWS : Finding.Kind.LOST, source, lost);
        }
    }

    /**
     * Audits a sheet that gave no rows, after the tables.
     *
     * @param decided what its lines are if it has the table: {@link Kind#UNPROVEN} unless a person left it out
     */
    public void addUnread(int entry, String sheet, Grid cells, Kind decided) throws IOException {
        OtherSheet other = new OtherSheet(cells, tables);
        items.add(new Item(
                Kind.OTHER_TABLES,
                other.others + (other.isLost() ? 0 : other.lost.size()),
                List.of(),
                List.of(),
                other.firstOther.stream()
                        .map(row -> new Statement.Excerpt(sheet, row.line(), row.texts()))
                        .toList()));
        if (other.isLost()) {
            Source source = new Source(
                    entry,
                    sheet,
                    tables.get(0).table.columns().fields(),
                    (row, field) ->
                            other.cellOf(field) < 0 ? Optional.empty() : Cells.value(row, other.cellOf(field), "."));
            items.add(item(decided, source, other.lost));
            reportLost(Finding.Kind.LOST, source, decided == Kind.UNPROVEN ? other.lost : List.of());
        }
    }

    private static Kind kind(LeftLine line, AuditedTable.Decided decided) {
        return switch (line.verdict) {
            case HEADING -> Kind.HEADINGS;
            case OTHER_TABLE -> Kind.OTHER_TABLES;
            case PROVEN -> Kind.PROVEN;
            case OPEN, DIFFERS -> {
                if (decided.marked().test(line.row.line())) {
                    yield Kind.MARKED;
                }
                if (decided.answered().test(line.row.line())
                        || (decided.likeAnswered().test(line.row.line()) && (line.isUnlike || line.isCalledDerived))) {
                    yield Kind.ANSWERED;
                }
                yield line.is(Verdict.OPEN) ? Kind.UNPROVEN : Kind.DIFFERING_SUMS;
            }
        };
    }

    private Item item(Kind kind, Source source, List<Row> lines) {
        return new Item(
                kind,
                lines.size(),
                kind.hasAmounts() ? sums(source, lines) : List.of(),
                kind.hasAmounts() ? List.of(new Statement.Place(source.entry, source.sheet, spans(lines))) : List.of(),
                lines.stream()
                        .limit(Statement.MAX_EXCERPTS)
                        .map(row -> new Statement.Excerpt(source.sheet, row.line(), row.texts()))
                        .toList());
    }

    private List<BigDecimal> sums(Source source, List<Row> lines) {
        List<BigDecimal> sums = new ArrayList<>(Collections.nCopies(amounts.size(), BigDecimal.ZERO));
        List<Field> fields = source.fields;
        for (int field : Field.where(fields, each -> each.amount() >= 0)) {
            int column = fields.get(field).amount();
            lines.forEach(row -> source.figures
                    .apply(row, field)
                    .filter(value -> Math.abs(value.scale()) < MAX_SCALE)
                    .map(value -> value.multiply(fields.get(field).factor()))
                    .ifPresent(value -> sums.set(
                            column,
                            sums.get(column)
                                    .add(
                                            value.precision() > SHOWN_DIGITS.getPrecision() && value.scale() > 2
                                                    ? value.round(SHOWN_DIGITS).stripTrailingZeros()
                                                    : value))));
        }
        return sums;
    }

    /** Such as {@code 7,20-22}. */
    private static String spans(List<Row> lines) {
        StringBuilder spans = new StringBuilder();
        for (int at = 0; at < lines.size(); at++) {
            long line = lines.get(at).line();
            boolean continues = at > 0 && lines.get(at - 1).line() == line - 1;
            if (!continues) {
                spans.append(at == 0 ? "" : ",").append(line);
            } else if (at == lines.size() - 1 || lines.get(at + 1).line() != line + 1) {
                spans.append('-').append(line);
            }
        }
        return spans.toString();
    }

    private void reportLost(Finding.Kind kind, Source source, List<Row> lost) {
        if (lost.isEmpty()) {
            return;
        }
        List<BigDecimal> sums = sums(source, lost);
        List<Message> held = IntStream.range(0, sums.size())
                .filter(column -> sums.get(column).signum() != 0)
                .mapToObj(column -> Message.of("check.own-total.amount")
                        .with("amount", sums.get(column))
                        .with("column", Cells.shown(amounts.get(column))))
                .toList();
        Message text = Message.of("audit.lost")
                .with("count", lost.size())
                .with("lines", Cells.labelled(lost))
                .with(
                        "amounts",
                        held.isEmpty()
                                ? Message.NONE
                                : Message.of("audit.lost.amounts")
                                        .with("count", lost.size())
                                        .with("amounts", Phrases.first(held, MAX_AMOUNTS)));
        report(
                source.entry,
                source.sheet,
                new Finding(kind, lost.stream().map(Row::line).toList(), text));
    }

    private void report(int entry, String sheet, Finding fault) {
        Message text = sheet.isEmpty()
                ? fault.text()
                : Message.of("audit.on-sheet").with("sheet", Cells.shown(sheet)).with("text", fault.text());
        faults.add(new Finding(fault.kind(), entry, sheet, fault.lines(), text));
    }

    /** What was found so far. The statement lacks the rows, whose exact amounts the caller has. */
    public Findings findings() {
        return new Findings(
                faults,
                Check.combined(Stream.concat(checks.stream(), faults.stream().map(Finding::check))
                        .toList()),
                new Statement(amounts, items));
    }
}
