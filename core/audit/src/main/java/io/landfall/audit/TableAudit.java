package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.value.Rounding;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The audit of one table: a pass over its rows, a pass over its cells, and a verdict on each line that is in no row. */
final class TableAudit {

    /** The most lines outside of the rows that are held. */
    private static final int MAX_LEFT = 250_000;

    private static final int MIN_STRAY_FIGURES = 6;
    private static final int MIN_COLUMNS_OF_DIFFERENCE = 3;
    private static final int MAX_ROWS_OF_BALANCE = 500;
    private static final int MIN_BALANCE = 100;
    private static final int MIN_FIGURES_OF_STATISTICS = 5;

    final AuditedTable table;
    final ReadRows rows;
    RowTally tally = RowTally.NONE;
    final List<LeftLine> lines = new ArrayList<>();
    final List<Finding> faults = new ArrayList<>();
    final List<Check> checks = new ArrayList<>();

    private final List<Field> fields;
    private final Looks looks;
    private final List<InventedValues> values;
    private final int[] unreadFigures;
    private final List<Long> headers = new ArrayList<>();
    private boolean hasUnreadable;

    TableAudit(AuditedTable table) throws IOException {
        this.table = table;
        this.fields = table.columns().fields();
        this.rows = new ReadRows(fields);
        this.looks = new Looks(fields);
        this.values = IntStream.range(0, fields.size())
                .mapToObj(field -> new InventedValues(field, fields.get(field)))
                .toList();
        this.unreadFigures = new int[fields.size()];

        table.rows().read(batch -> {
            tally = tally.plus(RowTally.of(
                    batch,
                    table.columns(),
                    rows.count(),
                    table.rowCount(),
                    table.decided().rows()));
            rows.add(batch);
        });
        faults.addAll(tally.findings());
        readCells();
        values.forEach(field -> faults.addAll(field.findings(table.decided().fills())));
        judge();
        if (!headers.isEmpty() && faults.stream().noneMatch(fault -> fault.kind() == Finding.Kind.FOREIGN)) {
            faults.add(RowTally.foreign(headers));
        }
    }

    private void readCells() throws IOException {
        List<Row> left = new ArrayList<>();
        List<Row> rejected = new ArrayList<>();
        BitSet afterGap = new BitSet();
        long[] next = {0};
        table.cells().read(row -> {
            if (rows.isRejected(row.line())) {
                rejected.add(row);
            } else if (rows.isRow(row.line())) {
                compare(row);
            } else if (row.extent() == 0) {
                return true;
            } else {
                afterGap.set(left.size(), row.line() != next[0]);
                left.add(row);
            }
            next[0] = row.line() + 1;
            if (rejected.size() == Audit.MAX_COMPARED_ROWS) {
                addRejected(rejected);
            }
            return left.size() < MAX_LEFT;
        });
        addRejected(rejected);
        for (Row row : left) {
            lines.add(new LeftLine(row, looks, rows, figures(row), afterGap.get(lines.size())));
        }
        if (left.size() == MAX_LEFT) {
            checks.add(new Check(
                    Check.Kind.NOTHING_LEFT_BEHIND,
                    Check.State.NOT_CHECKED,
                    Message.of("audit.too-many").with("line", next[0])));
        }
    }

    private void compare(Row row) {
        Optional<ReadRows.Values> stored = Optional.ofNullable(rows.first().get(row.line()));
        stored.ifPresent(any -> looks.add(row));
        if (stored.isPresent()
                && (hasOnlyNames(row) || endsTheNames(row))
                && !table.decided().rows().test(row.line())) {
            headers.add(row.line());
        }
        for (int field = 0; field < fields.size(); field++) {
            if (fields.get(field).type() != Field.Type.UNREAD) {
                values.get(field).add(row, rows.hasValue(row.line(), field), stored);
            } else if (stored.isPresent()
                    && Cells.value(row, field, ".")
                            .filter(value -> value.signum() != 0)
                            .isPresent()) {
                unreadFigures[field]++;
            }
        }
    }

    /** Whether a stored row has no figure or date, and several different words in their place. */
    private boolean hasOnlyNames(Row row) {
        return IntStream.of(rows.figureFields).noneMatch(field -> rows.hasValue(row.line(), field))
                && IntStream.of(rows.figureFields)
                                .filter(field -> Cells.isWord(row, field))
                                .mapToObj(row::text)
                                .distinct()
                                .count()
                        > 2;
    }

    /** The last line of a header may have only a few figures, such as rates of tax, that the names of their columns end with. */
    private boolean endsTheNames(Row row) {
        return rows.slotsBefore(row.line()) == 0
                && row.filled() > 1
                && IntStream.range(0, row.size())
                        .filter(field -> !row.isBlank(field))
                        .allMatch(field -> field < fields.size()
                                && Cells.key(fields.get(field).name()).endsWith(Cells.key(row.text(field))));
    }

    private void addRejected(List<Row> rejected) {
        for (Row row : rejected) {
            rows.addRejected(row.line(), figures(row));
            hasUnreadable |=
                    row.misquoted() || IntStream.of(rows.figureFields).anyMatch(field -> Cells.isWord(row, field));
            if (rows.first().isEmpty()) {
                looks.add(row);
            }
        }
        rejected.clear();
    }

    /** Whether it has other rows than a table on another sheet, and yet the same total of an amount. */
    boolean hasTotalOf(TableAudit other) {
        return rows.count() != other.rows.count()
                && !table.sheet().equals(other.table.sheet())
                && fields.stream()
                        .filter(field -> field.amount() >= 0)
                        .anyMatch(field -> Rounding.breakDownOneTotal(figures(field), other.figures(field)));
    }

    /** Those of a field in all rows; none if the table lacks it. */
    double[] figures(Field field) {
        return IntStream.range(0, rows.figureFields.length)
                .filter(column -> fields.get(rows.figureFields[column]).equals(field))
                .mapToObj(column -> Arrays.stream(rows.figures()[column], 0, rows.slots()))
                .flatMapToDouble(figures -> figures)
                .toArray();
    }

    Optional<BigDecimal> value(Row row, int field) {
        return Cells.value(row, field, values.get(field).decimal(row.text(field)));
    }

    private double[] figures(Row row) {
        return IntStream.of(rows.figureFields)
                .mapToDouble(field -> value(row, field)
                        .map(BigDecimal::doubleValue)
                        .filter(Double::isFinite)
                        .orElse(Double.NaN))
                .toArray();
    }

    private void judge() {
        RunningSums sums = new RunningSums(rows.figures(), rows.slots());
        Surroundings around = new Surroundings(fields, rows, lines);
        around.findHeaders();
        new SumProofs(sums, lines).prove();
        if (rows.hasSides() || fields.stream().anyMatch(field -> field.type() == Field.Type.DATE)) {
            new AccountProofs(rows, lines).prove();
        }
        new DerivedFigures(rows, lines).prove();
        around.findOtherTables();
        findLinesWithoutFigures(around);
        findStrayFigures(around);
        findUnreadColumns(around);
        findStoredDifference();
        findMovedAmounts();
        new OwnTotal(this, sums, hasUnreadable).check();
    }

    /** A second header may be left out as a remark, while the rows below it are stored under the first. */
    private void findMovedAmounts() {
        if (!table.columns().mayHaveSums() || faults.stream().anyMatch(fault -> fault.kind() == Finding.Kind.MOVED)) {
            return;
        }
        lines.stream()
                .filter(line -> line.place > 0 && rows.isRow(line.row.line() + 1))
                .flatMap(line -> MovedAmounts.below(line.row, fields).stream())
                .findFirst()
                .ifPresent(faults::add);
    }

    /** The last row may be a balance: another row less a sum that is left out, in each of several columns. */
    private void findStoredDifference() {
        double[][] figures = rows.figures();
        int last = rows.slots() - 1;
        if (figures.length < MIN_COLUMNS_OF_DIFFERENCE
                || last < 0
                || last > MAX_ROWS_OF_BALANCE
                || !table.columns().mayHaveSums()) {
            return;
        }
        boolean isDifference = lines.stream()
                .filter(line -> line.is(Verdict.PROVEN))
                .anyMatch(sum -> IntStream.range(0, last)
                        .anyMatch(other -> IntStream.range(0, figures.length)
                                .allMatch(column -> Math.abs(figures[column][last]) > MIN_BALANCE
                                        && Math.abs(Math.abs(figures[column][other] - sum.figures[column])
                                                        - Math.abs(figures[column][last]))
                                                <= 1)));
        // The two parts of a sum are each such a difference.
        boolean isPart = lines.stream().flatMap(line -> line.run.stream()).anyMatch(run -> run.to() == rows.slots());
        if (isDifference && !isPart && !table.decided().rows().test(rows.lastLine())) {
            RowTally.twice(List.of(rows.lastLine())).ifPresent(faults::add);
        }
    }

    /** A line without figures is lost if it has the names of a row, or continues the first column without heading any row. */
    private void findLinesWithoutFigures(Surroundings around) {
        Set<List<String>> above = new HashSet<>();
        boolean follows = false;
        // Below a table whose rows all have several figures, a line without any is a note.
        boolean mayLackFigures = rows.figureFields.length < MIN_FIGURES_OF_STATISTICS
                || IntStream.range(0, rows.slots())
                        .anyMatch(slot -> Stream.of(rows.figures())
                                        .filter(column -> !Double.isNaN(column[slot]))
                                        .count()
                                < MIN_FIGURES_OF_STATISTICS);
        for (int at = 0; at < lines.size(); at++) {
            LeftLine line = lines.get(at);
            follows = (follows || (line.place > 0 && (at == 0 || lines.get(at - 1).place < line.place)))
                    && !line.isAfterGap;
            boolean isAmongRows = line.place < rows.slots()
                    && (line.place > 0 || line.look.names().cardinality() > 2);
            boolean isRow = line.is(Verdict.HEADING)
                    && around.isInBody(at)
                    && line.stated().findAny().isEmpty()
                    && !above.contains(line.row.texts())
                    && (line.place < rows.slots() || mayLackFigures)
                    && ((looks.namesARow(line.row, line.look, words(line) == 1)
                                    && (follows || isAmongRows)
                                    && !hasWordsForFigures(line))
                            || (follows
                                    && line.place == rows.slots()
                                    && looks.continuesFirstField(line.row, line.look)));
            if (isRow) {
                line.verdict = Verdict.OPEN;
                line.looksLikeARow = true;
            } else if (line.place == 0) {
                above.add(line.row.texts());
            }
            follows &= isRow;
        }
    }

    /** One word may stand for a price. Several are a header. */
    private boolean hasWordsForFigures(LeftLine line) {
        return words(line) > 1 || (line.place == 0 && (words(line) > 0 || rows.figureFields.length == 0));
    }

    /** The different words in the fields of figures. The name of the field counts twice. */
    private long words(LeftLine line) {
        return IntStream.of(rows.figureFields)
                .filter(field -> Cells.isWord(line.row, field))
                .boxed()
                .collect(Collectors.toMap(
                        line.row::text,
                        field -> Cells.isPartOf(
                                        line.row.text(field), fields.get(field).name())
                                ? 2L
                                : 1L,
                        Math::max))
                .values()
                .stream()
                .mapToLong(count -> count)
                .sum();
    }

    /** If the rows are the wrong lines, the figures of the file stand where rows have none. */
    private void findStrayFigures(Surroundings around) {
        Map<LeftLine, Long> stray = new LinkedHashMap<>();
        for (int at = 0; at < lines.size(); at++) {
            LeftLine line = lines.get(at);
            long figures = line.is(Verdict.HEADING)
                            && around.isInBody(at)
                            && line.place > 0
                            && line.stated().findAny().isEmpty()
                            && line.row.filled() > 1
                    ? IntStream.of(Field.where(fields, Field::identifies))
                            .filter(field -> Cells.number(line.row, field).isPresent())
                            .count()
                    : 0;
            if (figures > 0) {
                stray.put(line, figures);
            }
        }
        long outside = stray.values().stream().mapToLong(count -> count).sum();
        if (outside >= MIN_STRAY_FIGURES && outside > rows.count() * Math.max(1, rows.figureFields.length)) {
            stray.keySet().forEach(line -> line.verdict = Verdict.OPEN);
        }
    }

    /** A field with a header is left out because the contract does not have it. */
    private void findUnreadColumns(Surroundings around) {
        for (int field = 0; field < fields.size() && !table.decided().columns(); field++) {
            if (unreadFigures[field] > 2
                    && 2 * unreadFigures[field] > rows.first().size()
                    && !around.isNamed(field)) {
                faults.add(new Finding(
                        Finding.Kind.LOST, List.of(), Message.of("audit.column").with("column", Sheet.letters(field))));
            }
        }
    }
}
