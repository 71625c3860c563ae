package io.landfall.drafting.series;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.drafting.column.DraftColumns;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.SomeRows;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.Readings;
import io.landfall.format.record.Row;
import io.landfall.format.value.Periods;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.row.CellKind;
import io.landfall.rows.series.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToLongBiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows that were read of a file, in the columns of its draft. */
public final class SeenFile {
    /** The hash of an empty text. */
    static final long BLANK = 1;

    private static final Pattern CLOCK = Pattern.compile("(?<=.{8})[T ]\\d\\d?:\\d\\d.*");
    private static final Pattern YEAR = Pattern.compile("(?<!\\d)(19|20)\\d\\d(?!\\d)");
    private static final long NO_DAY = Long.MIN_VALUE;

    private final FileSample sample;
    private final List<FileSample.Table> tables;
    private final DraftColumns columns;
    private final DatasetContract contract;
    private final Map<String, Optional<LocalDate>> days = new HashMap<>();
    private final Optional<Span> span;
    private final Map<String, long[]> cellsOfColumns = new HashMap<>();
    private final Map<String, long[]> textHashes = new HashMap<>();
    private final Map<List<String>, long[]> hashes = new HashMap<>();
    private final Map<List<String>, Integer> distinct = new HashMap<>();
    private final Map<String, Boolean> compared = new HashMap<>();
    private final Map<String, Boolean> figures = new HashMap<>();
    private @Nullable Revision revision;
    private @Nullable Boolean listsPeriods;

    /** The first and the last day of some rows. */
    public record Span(LocalDate first, LocalDate last) {}

    public SeenFile(FileSample sample, DraftColumns columns, DatasetContract contract) {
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
        return unpivoted(table).stream()
                .flatMap(field -> Periods.firstDay(table.found().names().get(field)).stream());
    }

    /** The fields that become rows. */
    private static List<Integer> unpivoted(FileSample.Table table) {
        return table.columns().stream().anyMatch(column -> !column.unpivot.isEmpty())
                ? FileSample.periods(table.found())
                : List.of();
    }

    public FileSample sample() {
        return sample;
    }

    /** The same file, of which more is read if there is more. */
    SeenFile withMoreRows() throws IOException {
        return isWhole() ? this : new SeenFile(sample, sample.withMoreRows(), columns, contract);
    }

    /**
     * The same file with one in so many of its dated rows. A row is chosen by its time and its sums, so that each file that has it
     * keeps it.
     */
    SeenFile thinned(long oneIn) throws IOException {
        Optional<ColumnProfile> time = time().flatMap(name -> columns.in(tables.get(0), name));
        List<ColumnProfile> sums = contract.overview().sums().stream()
                .flatMap(name -> columns.in(tables.get(0), name).stream())
                .toList();
        if (time.isEmpty() || sums.isEmpty()) {
            return withMoreRows();
        }
        Optional<FileSample.Table> some = SomeRows.of(sample, row -> {
            long hash = hash(row.text(time.get().field));
            for (ColumnProfile sum : sums) {
                hash = 31 * hash + hash(row.text(sum.field));
            }
            return hash % oneIn == 0 && day(row, time.get()).isPresent();
        });
        if (some.isEmpty()) {
            return withMoreRows();
        }
        SeenFile thinned = new SeenFile(sample, List.of(some.get()), columns, contract);
        // Only consecutive rows show that a column numbers the lines.
        contract.columns().forEach(column -> thinned.compared.put(column.name(), isCompared(column)));
        return thinned;
    }

    public boolean isWhole() {
        return tables.stream().allMatch(table -> table.rows().isWhole());
    }

    /** Whether it is whole, or the rest can be read for {@link #textHashes}. */
    boolean canBeProven() {
        return isWhole() || sample.allRows().isPresent();
    }

    /** For all rows of a file that {@link #canBeProven}, a hash of the text in a column that it {@link #has}. */
    long[] textHashes(String column) {
        return textHashes.computeIfAbsent(column, any -> {
            LongStream.Builder all = LongStream.builder();
            for (FileSample.Table table : tables) {
                int field = columns.in(table, column).orElseThrow().field;
                try {
                    sample.allRows().orElseGet(table.rows()::grid).read(row -> {
                        all.add(hash(row.text(field)));
                        return true;
                    });
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return all.build().toArray();
        });
    }

    private static long hash(String text) {
        long hash = BLANK;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash + text.charAt(i)) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> Integer.SIZE;
        }
        return hash;
    }

    /** Of the first and the last rows, unless it is whole. Empty if they have no dates. */
    public Optional<Span> span() {
        return span;
    }

    /** What it is "as of", by its path or else by its rows. */
    public Optional<LocalDate> date() {
        return sample.dateOfPath().or(() -> span.map(Span::last));
    }

    public boolean has(String column) {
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
    public List<Double> numbers(String column) {
        return cells(column, Readings::number);
    }

    /** The column that dates the rows. */
    Optional<String> time() {
        return contract.overview().time();
    }

    boolean isSummed(String column) {
        return contract.overview().sums().contains(column);
    }

    /** The day that it is "as of" by its rows, or by a place outside of them. */
    Optional<LocalDate> day(DateSource source) {
        return source == DateSource.ROWS ? span.map(Span::last) : DraftDates.day(this, source);
    }

    /** What its path shows without its periods. */
    Revision revision() {
        if (revision == null) {
            revision = Revision.of(sample.series());
        }
        return revision;
    }

    /** The words of its path without periods, numbers and marks of a revision. */
    List<String> family() {
        return revision().stem().stream()
                .filter(word -> !Character.isDigit(word.charAt(0)))
                .toList();
    }

    /** Whether both may be about one time: by their rows, or else because neither path nor title names another period. */
    boolean sharesTime(SeenFile other) {
        if (time().isPresent()) {
            return span.isPresent()
                    && other.span.isPresent()
                    && !span.get().first().isAfter(other.span.get().last())
                    && !other.span.get().first().isAfter(span.get().last());
        }
        return (listsPeriods() && other.listsPeriods())
                || (date().equals(other.date())
                        && Revision.periods(sample.name()).equals(Revision.periods(other.sample.name()))
                        && Stream.of(DateSource.TITLE, DateSource.SHEET)
                                .allMatch(source -> day(source).equals(other.day(source))));
    }

    /** Whether it repeats more than the last day of another, and goes on. */
    boolean overtakes(SeenFile other) {
        return span.isPresent()
                && other.span.isPresent()
                && span.get().first().isBefore(other.span.get().last())
                && span.get().last().isAfter(other.span.get().last());
    }

    /** Whether a column that is no date names years or their parts, so that each row is about its own period. */
    boolean listsPeriods() {
        if (listsPeriods == null) {
            listsPeriods = hasColumnOfPeriods();
        }
        return listsPeriods;
    }

    private boolean hasColumnOfPeriods() {
        return contract.columns().stream()
                .filter(column -> Vocabulary.occursIn(Vocabulary.Meaning.PERIOD, column.source())
                        || column.source().equalsIgnoreCase("period"))
                .map(Column::name)
                .anyMatch(name ->
                        has(name) && texts(name).stream().allMatch(YEAR.asPredicate()) && distinct(List.of(name)) > 1);
    }

    /** The number of rows that were read, after periods have become rows. */
    int size() {
        return tables.stream()
                .mapToInt(table -> table.rows().head().size()
                        * Math.max(1, unpivoted(table).size()))
                .sum();
    }

    Optional<LocalDate> day(int row) {
        return time().map(time -> cells(time)[row])
                .filter(cell -> cell != NO_DAY)
                .map(cell -> LocalDate.ofEpochDay(cell >> Integer.SIZE));
    }

    /** The indexes of its rows in the days that were read of another file; all if rows have no dates. */
    IntStream rowsWithin(SeenFile other) {
        if (time().isEmpty()) {
            return IntStream.range(0, size());
        }
        LongSummaryStatistics theirs = Arrays.stream(other.cells(time().get()))
                .filter(cell -> cell != NO_DAY)
                .map(cell -> cell >> Integer.SIZE)
                .summaryStatistics();
        long[] mine = cells(time().get());
        return IntStream.range(0, mine.length)
                .filter(row ->
                        mine[row] >> Integer.SIZE >= theirs.getMin() && mine[row] >> Integer.SIZE <= theirs.getMax());
    }

    /** The values of a column of numbers in all {@linkplain #size rows}; 0 where there is none. */
    double[] figures(String column) {
        return Arrays.stream(cells(column))
                .mapToDouble(Double::longBitsToDouble)
                .toArray();
    }

    /** For each row a hash of all its values. */
    long[] hashes() {
        return hashes(contract.columns().stream().map(Column::name).toList());
    }

    /** For each row a hash of its values in some columns. */
    long[] hashes(List<String> names) {
        return hashes.computeIfAbsent(names, any -> {
            long[] all = new long[size()];
            for (String name : names) {
                long[] cells = cells(name);
                for (int row = 0; row < all.length; row++) {
                    long mixed = (all[row] + cells[row] + 1) * 0x9E3779B97F4A7C15L;
                    all[row] = (mixed ^ (mixed >>> Integer.SIZE)) * 0xBF58476D1CE4E5B9L;
                }
            }
            return all;
        });
    }

    int distinct(List<String> names) {
        return distinct.computeIfAbsent(
                names, any -> (int) Arrays.stream(hashes(names)).distinct().count());
    }

    /** Whether some columns name different items; one in twenty may be there twice. */
    boolean isList(List<String> names) {
        return distinct(names) > 1 && 20L * distinct(names) > 19L * hashes(names).length;
    }

    /** A number is its bits, a text its hash, and the time of a row its day above the hash of its clock. */
    private long[] cells(String name) {
        return cellsOfColumns.computeIfAbsent(name, any -> {
            LongStream.Builder cells = LongStream.builder();
            for (FileSample.Table table : tables) {
                List<Integer> periods = unpivoted(table);
                ToLongBiFunction<Row, Integer> cell = cell(table, name);
                for (Row row : table.rows().head()) {
                    (periods.isEmpty() ? List.of(-1) : periods)
                            .forEach(period -> cells.add(cell.applyAsLong(row, period)));
                }
            }
            return cells.build().toArray();
        });
    }

    /** The cell of a column, given a row and the field of its period. */
    private ToLongBiFunction<Row, Integer> cell(FileSample.Table table, String name) {
        boolean isTime = time().equals(Optional.of(name));
        String role = columns.merged(name).map(column -> column.unpivot).orElse("");
        Optional<ColumnProfile> own = role.isEmpty()
                ? columns.in(table, name)
                : table.columns().stream()
                        .filter(column -> column.unpivot.equals(role))
                        .findFirst();
        if (own.isEmpty()) {
            return (row, period) -> isTime ? NO_DAY : 0;
        }
        ColumnProfile column = own.get();
        List<String> headers = table.found().names();
        if (role.equals("period")) {
            return (row, period) -> isTime
                    ? timeCell(Periods.firstDay(headers.get(period)), "")
                    : headers.get(period).hashCode();
        }
        if (isTime) {
            return (row, period) -> timeCell(day(row, column), row.text(column.field));
        }
        boolean isNumber = OverviewColumns.numbers(contract.columns()).stream()
                .anyMatch(number -> number.name().equals(name));
        return (row, period) -> {
            int field = role.isEmpty() ? column.field : period;
            if (!isNumber) {
                return row.text(field).hashCode();
            }
            double number = Readings.number(row, field, column);
            return Double.isFinite(number) ? Double.doubleToLongBits(number) : 0;
        };
    }

    private static long timeCell(Optional<LocalDate> day, String text) {
        int colon = text.indexOf(':');
        int clock = colon < 2 ? 0 : text.substring(colon - 2).hashCode();
        return day.map(date -> (date.toEpochDay() << Integer.SIZE) | Integer.toUnsignedLong(clock))
                .orElse(NO_DAY);
    }

    /** Numbers of lines and the time of the export differ in rows that are otherwise repeated. */
    private boolean describesExport(Column column) {
        if (time().equals(Optional.of(column.name())) || !has(column.name())) {
            return false;
        }
        if (column.type() instanceof ColumnType.Int64 && !isSummed(column.name())) {
            List<String> values = texts(column.name());
            return values.size() > 2
                    && IntStream.range(0, values.size())
                            .allMatch(row -> values.get(row).equals(String.valueOf(row + 1)));
        }
        return CellKind.of(column.type()) == CellKind.TIME && distinct(List.of(column.name())) == 1;
    }

    private boolean isCompared(Column column) {
        return compared.computeIfAbsent(
                column.name(),
                name -> (has(name)
                                || columns.merged(name)
                                        .filter(merged -> !merged.unpivot.isEmpty())
                                        .isPresent())
                        && !describesExport(column));
    }

    /** The dates, texts and codes that another file has, too. */
    List<String> labelsLike(SeenFile other) {
        return columnsLike(other, false);
    }

    /** The columns of other numbers that another file has, too. */
    List<String> figuresLike(SeenFile other) {
        return columnsLike(other, true);
    }

    private List<String> columnsLike(SeenFile other, boolean areFigures) {
        return contract.columns().stream()
                .filter(column -> isFigure(column) == areFigures && isCompared(column) && other.isCompared(column))
                .map(Column::name)
                .toList();
    }

    private boolean isFigure(Column column) {
        return figures.computeIfAbsent(
                column.name(),
                any -> !OverviewColumns.numbers(List.of(column)).isEmpty() && !SummedHeaders.isCode(column.source()));
    }

    /** The share of the rows of the longer one that both have, with equal figures or with any. */
    double equality(SeenFile other, boolean withFigures) {
        List<String> names = new ArrayList<>(labelsLike(other));
        names.addAll(withFigures ? figuresLike(other) : List.of());
        return SampledRows.count(FilePair.partners(this, other, names))
                / (double) Math.max(1, Math.max(size(), other.size()));
    }
}
