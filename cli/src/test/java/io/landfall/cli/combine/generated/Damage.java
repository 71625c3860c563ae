package io.landfall.cli.combine.generated;

import io.landfall.audit.Field;
import io.landfall.audit.Finding;
import io.landfall.cli.combine.generated.AuditedReading.StoredRow;
import io.landfall.cli.combine.generated.AuditedReading.Table;
import io.landfall.format.record.Row;
import io.landfall.format.value.WrittenNumber;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The ways in which a right result is damaged at random. Each knows the lines that the audit must name, and no rule of the audit. */
enum Damage {
    /** One to three rows with figures are dropped, apart or together. Each of them must be named. */
    DROP_ROWS,
    KEEP_A_SUM,
    STORE_THE_HEADER,
    FILL_A_CELL,
    SWAP_DAY_AND_MONTH,
    /** The later half of the rows moves to a sheet with the same header, which is not read. */
    LOSE_A_SHEET;

    /** A damaged table, the sheets beside it, and the lines of the damage. */
    record Damaged(Table table, List<List<Row>> unread, Set<Long> lines) {}

    /**
     * Damages a table, audits it, and returns the lines that should have been named and are not. Empty if it has nothing that this damage needs.
     *
     * @param sums the lines that are known to be sums of several rows
     */
    Optional<Set<Long>> unnamed(Table table, Set<Long> sums, Random random) throws IOException {
        Optional<Damaged> damaged = switch (this) {
            case DROP_ROWS -> dropRows(table, random);
            case KEEP_A_SUM ->
                pick(table.cells().stream().filter(row -> sums.contains(row.line())), random)
                        .map(row -> stored(table, row));
            case STORE_THE_HEADER -> header(table).map(row -> stored(table, row));
            case FILL_A_CELL -> fillCell(table, random);
            case SWAP_DAY_AND_MONTH -> swapDates(table, random);
            case LOSE_A_SHEET -> loseSheet(table);
        };
        if (damaged.isEmpty()) {
            return Optional.empty();
        }
        Set<Long> named = damaged.get().table.audit(damaged.get().unread).stream()
                .map(Finding::lines)
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        Set<Long> lines = damaged.get().lines;
        boolean isNamed = this != DROP_ROWS && lines.stream().anyMatch(named::contains);
        return Optional.of(lines.stream()
                .filter(line -> !isNamed && !named.contains(line))
                .limit(3)
                .collect(Collectors.toSet()));
    }

    private static <T> Optional<T> pick(Stream<T> candidates, Random random) {
        List<T> all = candidates.toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private static IntStream fields(Table table, Field.Type type) {
        return IntStream.range(0, table.fields().size())
                .filter(field -> table.fields().get(field).type() == type);
    }

    private static boolean hasFigure(Table table, StoredRow row) {
        return fields(table, Field.Type.FIGURE).anyMatch(field -> Math.abs(row.numbers()[field]) > 0);
    }

    private static Optional<Damaged> dropRows(Table table, Random random) {
        List<Long> lines = table.rows().stream()
                .filter(row -> hasFigure(table, row))
                .map(StoredRow::line)
                .toList();
        if (lines.size() < 2) {
            return Optional.empty();
        }
        int count = Math.min(1 + random.nextInt(3), lines.size() / 2);
        int first = random.nextInt(lines.size() - count + 1);
        Set<Long> dropped = Set.copyOf(
                random.nextBoolean()
                        ? lines.subList(first, first + count)
                        : random.ints(count, 0, lines.size())
                                .mapToObj(lines::get)
                                .toList());
        return Optional.of(new Damaged(
                table.with(table.rows().stream()
                        .filter(row -> !dropped.contains(row.line()))
                        .toList()),
                List.of(),
                dropped));
    }

    /** The last line above the rows that names a column. */
    private static Optional<Row> header(Table table) {
        return table.cells().stream()
                .filter(row -> row.line() < table.rows().get(0).line())
                .filter(row -> IntStream.range(0, table.fields().size())
                        .anyMatch(field -> !row.isBlank(field)
                                && table.fields().get(field).name().contains(row.text(field))))
                .filter(row -> row.filled() > 1)
                .reduce((earlier, later) -> later);
    }

    /** Stores a line as a lenient contract would: a cell that is no value of its column is empty. */
    private static Damaged stored(Table table, Row line) {
        StoredRow row = AuditedReading.empty(line.line(), false, table.fields().size());
        fields(table, Field.Type.TEXT).filter(field -> !line.isBlank(field)).forEach(field -> {
            row.texts()[field] = line.text(field);
            row.missing()[field] = false;
        });
        fields(table, Field.Type.FIGURE)
                .forEach(field -> WrittenNumber.amongFigures(line.text(field))
                        .flatMap(number -> number.value(
                                line.type(field).isNumber() || line.text(field).contains(",") ? "." : ","))
                        .ifPresent(value -> {
                            row.numbers()[field] = value.doubleValue();
                            row.missing()[field] = false;
                        }));
        return new Damaged(
                table.with(Stream.concat(table.rows().stream(), Stream.of(row)).toList()),
                List.of(),
                Set.of(line.line()));
    }

    private static Optional<Damaged> fillCell(Table table, Random random) {
        List<StoredRow> rows = table.rows();
        Map<Long, Row> cells = table.cells().stream().collect(Collectors.toMap(Row::line, row -> row));
        Stream<int[]> gaps = IntStream.range(1, rows.size())
                .filter(at -> !rows.get(at).isRejected())
                .boxed()
                .flatMap(at -> IntStream.range(0, table.fields().size())
                        .filter(field -> rows.get(at).missing()[field]
                                && !rows.get(at - 1).missing()[field])
                        .filter(field -> cells.get(rows.get(at).line()).isBlank(field))
                        .mapToObj(field -> new int[] {at, field}));
        return pick(gaps, random).map(gap -> {
            List<StoredRow> changed = new ArrayList<>(rows);
            StoredRow row = rows.get(gap[0]).copy();
            row.missing()[gap[1]] = false;
            row.numbers()[gap[1]] = rows.get(gap[0] - 1).numbers()[gap[1]];
            row.texts()[gap[1]] = rows.get(gap[0] - 1).texts()[gap[1]];
            changed.set(gap[0], row);
            return new Damaged(table.with(changed), List.of(), Set.of(row.line()));
        });
    }

    /** Swaps them wherever that gives another date. */
    private static Optional<Damaged> swapDates(Table table, Random random) {
        return pick(fields(table, Field.Type.DATE).boxed(), random)
                .map(field -> {
                    List<StoredRow> rows =
                            table.rows().stream().map(StoredRow::copy).toList();
                    Set<Long> lines = new HashSet<>();
                    for (StoredRow row : rows) {
                        LocalDate day = LocalDate.ofEpochDay((long) row.numbers()[field]);
                        if (!row.missing()[field]
                                && day.getDayOfMonth() <= 12
                                && day.getDayOfMonth() != day.getMonthValue()) {
                            row.numbers()[field] = (double)
                                    LocalDate.of(day.getYear(), day.getDayOfMonth(), day.getMonthValue())
                                            .toEpochDay();
                            lines.add(row.line());
                        }
                    }
                    return new Damaged(table.with(rows), List.of(), lines);
                })
                .filter(damaged -> !damaged.lines.isEmpty());
    }

    private static Optional<Damaged> loseSheet(Table table) {
        List<StoredRow> rows = table.rows();
        long first = rows.get(0).line();
        long cut = rows.get(rows.size() / 2).line();
        Set<Long> lost = rows.stream()
                .filter(row -> row.line() >= cut && hasFigure(table, row))
                .map(StoredRow::line)
                .collect(Collectors.toSet());
        Table rest = new Table(
                table.columns(),
                table.cells().stream().filter(row -> row.line() < cut).toList(),
                rows.subList(0, rows.size() / 2));
        List<Row> sheet = table.cells().stream()
                .filter(row -> row.line() < first || row.line() >= cut)
                .toList();
        return Optional.of(new Damaged(rest, List.of(sheet), lost)).filter(any -> cut > first && !lost.isEmpty());
    }
}
