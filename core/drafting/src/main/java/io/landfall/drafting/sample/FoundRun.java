package io.landfall.drafting.sample;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.drafting.value.Readings;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.header.StatedRate;
import io.landfall.reading.row.CellKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A table that is one run of a recording: its time runs forward, and its other fields are mostly readings. Sales and calls have times,
 * too, but they come by chance, have amounts, and name something else in each row.
 *
 * @param time empty if it has only a rate
 * @param rate the rows per second that its title states, if it has no time
 */
public record FoundRun(FileSample.Table table, Optional<TimeField> time, Optional<BigDecimal> rate) {
    private static final int MAX_ROWS = 2_000;
    private static final int MAX_JUDGED_CHANNELS = 20;
    private static final int CHANNELS_PER_OFFICE_FIELD = 5;
    private static final int SLOW_SECONDS = 60;
    private static final int SLOWEST_SECONDS = 3_600;

    /** The longest table of the files decides. */
    public static Optional<FoundRun> among(List<FileSample> files) {
        return files.stream()
                .map(file -> file.tables().get(0))
                .max(Comparator.comparingLong(table -> table.rows().rows()))
                .flatMap(FoundRun::of);
    }

    static Optional<FoundRun> of(FileSample.Table table) {
        List<ColumnProfile> columns = table.columns();
        if (table.found().form().isPresent() || columns.stream().anyMatch(column -> column.field < 0)) {
            return Optional.empty();
        }
        List<Row> rows = table.rows().head().stream().limit(MAX_ROWS).toList();
        Optional<TimeField> time = TimeField.in(columns, rows);
        Optional<BigDecimal> rate = time.isPresent()
                ? Optional.empty()
                : StatedRate.in(table.found().titles());
        return Optional.of(new FoundRun(table, time, rate))
                .filter(run -> (time.isPresent() || rate.isPresent()) && run.hasReadings(rows));
    }

    private boolean hasReadings(List<Row> rows) {
        List<ColumnProfile> others = new ArrayList<>(table.columns());
        time.ifPresent(field -> {
            others.remove(field.column());
            others.removeAll(field.parts());
            field.date().ifPresent(others::remove);
        });
        List<ColumnProfile> channels = others.stream()
                .filter(column -> DraftChannels.isMeasured(column) && !isAmount(column))
                .toList();
        List<ColumnProfile> labels =
                others.stream().filter(column -> isLabel(column, rows)).toList();
        long office = labels.size() + others.stream().filter(FoundRun::isAmount).count();
        boolean isSubsecond = time.map(field -> !field.isUnitGuessed()
                        && field.secondsPerStep() < 1
                        && field.times().isRegular())
                .orElse(true);
        if (channels.isEmpty() || channels.size() < (isSubsecond ? 1 : CHANNELS_PER_OFFICE_FIELD) * office) {
            return false;
        }
        if (time.isEmpty()) {
            return true;
        }
        TimeField field = time.get();
        Readings times = field.times();
        if (!labels.isEmpty() && 3 * times.rises() < 2L * times.size()) {
            return false; // each time has rows of several stations or sensors
        }
        if ((field.isClock() || field.isSince1970()) && field.secondsPerStep() > SLOW_SECONDS) {
            return office == 0
                    && field.secondsPerStep() <= SLOWEST_SECONDS
                    && times.isRegular()
                    && 100 * times.rises() >= 99L * (times.size() - 1)
                    && others.stream()
                            .noneMatch(column -> ColumnTypes.kind(column) == CellKind.TEXT && !namesState(column));
        }
        // The seconds of a busy log are regular, too.
        boolean isSampled = times.isRegular() && 3 * times.rises() >= 2L * (times.size() - 1);
        return (isSampled && !field.isUnitGuessed()) || looksMeasured(channels, rows, isSampled);
    }

    /** At a steady rate, rough curves are enough: a fast motion may have few rows for each swing. */
    private static boolean looksMeasured(List<ColumnProfile> channels, List<Row> rows, boolean isSampled) {
        if (2 * channels.stream().filter(DraftChannels::isPhysical).count() >= channels.size()) {
            return true;
        }
        List<Readings> varying = channels.stream()
                .map(column -> Readings.ofNumbers(rows, column))
                .filter(readings -> readings.distinct() > 1 && !readings.isCounter())
                .limit(MAX_JUDGED_CHANNELS)
                .toList();
        long curves = varying.stream()
                .filter(readings -> readings.isSmooth() || (isSampled && readings.isCorrelated()))
                .count();
        return 3 * curves > varying.size();
    }

    static boolean isAmount(ColumnProfile column) {
        return DraftChannels.hasNumbers(column)
                && (ColumnTypes.isMoney(column)
                        || SummedHeaders.isSummed(column.header + " " + column.unit)
                        || Vocabulary.occursIn(Meaning.COUNTED, column.header))
                && !Vocabulary.occursIn(Meaning.MEASURED, column.header)
                && !TimeField.namesTime(column.header);
    }

    /** Whether it names something else in many rows. A status stays for a while. */
    private static boolean isLabel(ColumnProfile column, List<Row> rows) {
        CellKind kind = ColumnTypes.kind(column);
        if (DraftChannels.isMeasured(column)
                || namesState(column)
                || TimeField.namesTime(column.header)
                || (kind == CellKind.TIME && !TimeField.isDate(column))
                || (kind == CellKind.NUMBER && Readings.ofNumbers(rows, column).isCounter())) {
            return false;
        }
        long changes = IntStream.range(1, rows.size())
                .filter(i ->
                        !rows.get(i).text(column.field).equals(rows.get(i - 1).text(column.field)))
                .count();
        return 3 * changes > rows.size();
    }

    private static boolean namesState(ColumnProfile column) {
        return Vocabulary.occursIn(Meaning.PHASE, column.header);
    }
}
