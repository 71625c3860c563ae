package io.landfall.history.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.reading.TableLayout;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.profile.ColumnFigures;
import io.landfall.rows.profile.Figures;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A generation of a file with all that it is compared by.
 *
 * @param arrived the same for all generations with one content
 * @param modified when the file was last changed
 * @param stated the date in its name or title
 * @param day its place among the other files; release 1.1 stored none
 */
public record Profile(
        FileRef file,
        Optional<String> sender,
        Instant arrived,
        Instant modified,
        RowCounts rows,
        Figures figures,
        Optional<LocalDate> stated,
        Optional<LocalDate> day) {
    /** The earliest first. Each file is compared a hundred times, which is slow with a chain of comparators. */
    public static final Comparator<Profile> BY_ARRIVAL = (one, other) -> {
        int order = one.arrived.compareTo(other.arrived);
        order = order != 0 ? order : one.modified.compareTo(other.modified);
        order = order != 0 ? order : one.file.name().compareTo(other.file.name());
        return order != 0 ? order : Integer.compare(one.file.generation(), other.file.generation());
    };

    /** The earliest first. */
    public static final Comparator<Profile> BY_DATE = (one, other) -> {
        int order = one.date().compareTo(other.date());
        return order != 0 ? order : BY_ARRIVAL.compare(one, other);
    };

    private static final ColumnFigures ABSENT = new ColumnFigures(0, 0, 0, 1, 0, Map.of());

    /** The profile of a file that is being sealed. */
    public static Profile of(LandedFile file, RowCounts rows, Figures figures, DatasetContract contract) {
        return new Profile(
                        file.file(),
                        file.sender(),
                        file.arrivedAt(),
                        file.modified(),
                        rows,
                        file.layout()
                                .filter(layout -> layout.format() == FileFormat.CSV
                                        || layout.format().hasSheets())
                                .map(layout -> withoutAbsent(figures, layout, contract))
                                .orElse(figures),
                        FileDates.stated(contract, file.file().name(), file.parameters()),
                        Optional.empty())
                .dated(contract);
    }

    /** Columns come and go, so one that the header lacks is not an empty one. Totals need their column, though. */
    private static Figures withoutAbsent(Figures figures, TableLayout layout, DatasetContract contract) {
        BitSet present = new BitSet();
        layout.tables().stream()
                .flatMapToInt(table -> IntStream.of(table.fields().columnOfField()))
                .filter(column -> column >= 0)
                .forEach(present::set);
        contract.overview().total().map(contract::indexOf).filter(i -> i >= 0).ifPresent(present::set);
        Map<String, ColumnFigures> columns = new HashMap<>(figures.columns());
        for (int i = present.nextClearBit(0); i < contract.columns().size(); i = present.nextClearBit(i + 1)) {
            columns.computeIfPresent(
                    contract.columns().get(i).name(), (name, column) -> column.filled() == 0 ? null : column);
        }
        return new Figures(figures.sampled(), columns);
    }

    /** A stored profile under today's contract, which may have renamed its sender or may date files otherwise. */
    public Profile under(DatasetContract contract) {
        return new Profile(
                        file,
                        sender.map(contract.senders()::nameOf),
                        arrived,
                        modified,
                        rows,
                        figures,
                        day.isPresent() ? stated : FileDates.stated(contract, file.name(), Map.of()),
                        day)
                .dated(contract);
    }

    private Profile dated(DatasetContract contract) {
        DateSource source = contract.series().map(SeriesRules::date).orElse(DateSource.ROWS);
        boolean isPinned = source != DateSource.ROWS && source != DateSource.MODIFIED;
        Optional<LocalDate> lastDay = PeriodCheck.timeColumn(contract)
                .map(this::of)
                .filter(days -> days.hasDays() && !endsWithStrayDate(days))
                .map(days -> LocalDate.ofEpochDay(days.lastDay()));
        LocalDate date = (isPinned ? stated.or(() -> lastDay) : lastDay.or(() -> stated))
                .orElse(LocalDate.ofInstant(modified, ZoneOffset.UTC));
        return new Profile(file, sender, arrived, modified, rows, figures, stated, Optional.of(date));
    }

    private boolean endsWithStrayDate(ColumnFigures days) {
        return stated.map(LocalDate::toEpochDay)
                .filter(date -> days.firstDay() <= date && date < days.lastDay() - PeriodCheck.MAX_DAYS_BACK)
                .isPresent();
    }

    /** Its date, in days since 1970. */
    public long epochDay() {
        return date().toEpochDay();
    }

    private LocalDate date() {
        return day.isPresent() ? day.get() : LocalDate.ofInstant(modified, ZoneOffset.UTC);
    }

    /** Whether both its contract and its header had a column. */
    boolean has(Column column) {
        return figures.columns().containsKey(column.name());
    }

    ColumnFigures of(Column column) {
        return figures.columns().getOrDefault(column.name(), ABSENT);
    }

    double filledShare(Column column) {
        return (double) of(column).filled() / (double) figures.sampled();
    }

    boolean isAtPathOf(Profile other) {
        return file.fileId().equals(other.file.fileId());
    }
}
