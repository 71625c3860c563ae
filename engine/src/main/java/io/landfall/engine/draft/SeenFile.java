package io.landfall.engine.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.value.Periods;
import io.landfall.engine.value.WrittenTime;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows that were read of a file, in the columns of its draft. */
final class SeenFile {
    private static final Pattern CLOCK = Pattern.compile("(?<=.{8})[T ]\\d\\d?:\\d\\d.*");

    private final FileSample sample;
    private final List<FileSample.Table> tables;
    private final DraftColumns columns;
    private final DatasetContract contract;
    private final Map<String, Optional<LocalDate>> days = new HashMap<>();
    private final Optional<Span> span;

    /** The first and the last day of some rows. */
    record Span(LocalDate first, LocalDate last) {}

    SeenFile(FileSample sample, DraftColumns columns, DatasetContract contract) {
        this(sample, sample.tables(), columns, contract);
    }

    private SeenFile(FileSample sample, List<FileSample.Table> tables, DraftColumns columns, DatasetContract contract) {
        this.sample = sample;
        this.tables = tables;
        this.columns = columns;
        this.contract = contract;
        List<LocalDate> all = new ArrayList<>();
        for (FileSample.Table table : tables) {
            contract.overview()
                    .time()
                    .ifPresent(time -> columns.in(table, time)
                            .map(column -> Stream.concat(table.rows().head().stream(), table.rows().tail().stream())
                                    .flatMap(row -> day(row, column).stream()))
                            .orElseGet(() -> periods(table))
                            .forEach(all::add));
        }
        this.span =
                all.isEmpty() ? Optional.empty() : Optional.of(new Span(Collections.min(all), Collections.max(all)));
    }

    /** The days of a cross table whose periods become rows. */
    private static Stream<LocalDate> periods(FileSample.Table table) {
        return FileSample.periods(table.found()).stream()
                .filter(any -> table.columns().stream().anyMatch(column -> !column.unpivot.isEmpty()))
                .flatMap(field -> Periods.firstDay(table.found().names().get(field)).stream());
    }

    FileSample sample() {
        return sample;
    }

    /** The same file, of which more is read if there is more. */
    SeenFile withMoreRows() throws IOException {
        return isWhole() ? this : new SeenFile(sample, sample.withMoreRows(), columns, contract);
    }

    boolean isWhole() {
        return tables.stream().allMatch(table -> table.rows().isWhole());
    }

    /** Of the first and the last rows, unless it is whole. Empty if they have no dates. */
    Optional<Span> span() {
        return span;
    }

    /** What it is "as of", by its path or else by its rows. */
    Optional<LocalDate> date() {
        return sample.dateOfPath().or(() -> span.map(Span::last));
    }

    boolean has(String column) {
        return tables.stream().allMatch(table -> columns.in(table, column).isPresent());
    }

    /** The cells of a column that it {@link #has}, as written. */
    List<String> texts(String column) {
        return cells(column, (row, field) -> row.text(field.field));
    }

    private <T> List<T> cells(String column, BiFunction<Row, ColumnProfile, T> value) {
        List<T> cells = new ArrayList<>();
        for (FileSample.Table table : tables) {
            ColumnProfile field = columns.in(table, column).orElseThrow();
            table.rows().head().forEach(row -> cells.add(value.apply(row, field)));
        }
        return cells;
    }

    private Optional<LocalDate> day(Row row, ColumnProfile column) {
        String text = row.text(column.field);
        return days.computeIfAbsent(
                text.indexOf(':') < 0 ? text : CLOCK.matcher(text).replaceFirst(""),
                any -> WrittenTime.of(text).flatMap(WrittenTime::date).flatMap(date -> date.day(column.order)));
    }

    /** The values of a column that it {@link #has}; NaN where a cell has no number. */
    List<Double> numbers(String column) {
        return cells(column, Readings::number);
    }

    private static double number(Row row, ColumnProfile column) {
        double number = Readings.number(row, column);
        return Double.isNaN(number) ? 0 : number;
    }

    /** Numbers of lines and the time of the export differ in rows that are otherwise repeated. */
    private boolean describesExport(Column column) {
        if (contract.overview()
                .time()
                .filter(time -> !time.equals(column.name()))
                .isEmpty()) {
            return false;
        }
        if (column.type() instanceof ColumnType.Int64) {
            List<String> values = texts(column.name());
            return values.size() > 2
                    && IntStream.range(0, values.size())
                            .allMatch(row -> values.get(row).equals(String.valueOf(row + 1)));
        }
        return CellKind.of(column.type()) == CellKind.TIME
                && Set.copyOf(texts(column.name())).size() == 1;
    }

    /** Its rows in the columns that another file has, too. */
    SeenRows rowsLike(SeenFile other) {
        List<Column> numbers = OverviewColumns.numbers(contract.columns());
        List<LocalDate> times = List.of();
        List<List<String>> labels = new ArrayList<>();
        List<List<Double>> values = new ArrayList<>();
        for (Column column : contract.columns()) {
            if (!has(column.name())
                    || !other.has(column.name())
                    || (describesExport(column) && other.describesExport(column))) {
                continue;
            }
            if (contract.overview().time().equals(Optional.of(column.name()))) {
                times = cells(column.name(), (row, field) -> day(row, field).orElse(LocalDate.MIN));
            } else if (numbers.contains(column) && !SummedHeaders.isCode(column.source())) {
                values.add(cells(column.name(), SeenFile::number));
            } else {
                labels.add(texts(column.name()));
            }
        }
        List<LocalDate> known = times;
        return new SeenRows(IntStream.range(
                        0,
                        tables.stream()
                                .mapToInt(table -> table.rows().head().size())
                                .sum())
                .mapToObj(row -> new SeenRows.Row(
                        known.isEmpty() ? LocalDate.MIN : known.get(row),
                        labels.stream().map(cells -> cells.get(row)).toList(),
                        values.stream().map(cells -> cells.get(row)).toList()))
                .toList());
    }
}
