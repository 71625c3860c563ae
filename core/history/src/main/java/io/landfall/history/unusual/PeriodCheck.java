package io.landfall.history.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.message.Message;
import io.landfall.reading.date.StatedDate;
import io.landfall.rows.profile.ColumnFigures;
import java.time.LocalDate;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Predicate;

/** Compares the days of the column that dates a row: with the file's name, with the sequence of files, and by their number. */
final class PeriodCheck {
    static final int MAX_DAYS_BACK = StatedDate.MAX_DAYS_APART;

    /** A few missing months are usual; a wrong year is not. */
    static final int MAX_DAYS_AHEAD = 300;

    private static final double SHORT_FACTOR = 0.65;
    private static final double LONG_FACTOR = 1.8;
    private static final int MIN_DAYS = 7;

    /** Fewer rows need not reach the ends of their period. */
    private static final int MIN_ROWS = 12;

    private final Profile file;
    private final Column column;
    private final List<Column> columns;
    private final ColumnFigures own;

    PeriodCheck(Profile file, Column column, List<Column> columns) {
        this.file = file;
        this.column = column;
        this.columns = columns;
        this.own = file.of(column);
    }

    /** Other dates, such as those of a birth or an invoice, need not follow the files. */
    static Optional<Column> timeColumn(DatasetContract contract) {
        Optional<SeriesRules> series = contract.series();
        Optional<String> declared = series.filter(rules -> rules.kind() == SeriesRules.Kind.SNAPSHOTS
                                && rules.date() != SeriesRules.DateSource.ROWS)
                        .isPresent()
                ? series.flatMap(SeriesRules::dateColumn)
                : contract.overview().time();
        return contract.columns().stream()
                .filter(column -> column.type().hasDate())
                .filter(column -> declared.map(column.name()::equals).orElse(series.isEmpty()))
                .findFirst();
    }

    /** With {@code isExact}, the rows must also meet the month or quarter in the name. */
    Optional<Finding> finding(List<Profile> peers, Baseline baseline, boolean isExact) {
        List<Profile> known =
                peers.stream().filter(peer -> peer.of(column).hasDays()).toList();
        if (known.size() < Baseline.MIN_FILES) {
            return Optional.empty();
        }
        return againstName(known, isExact)
                .or(() -> new SequenceCheck(file, column, columns, baseline)
                        .leftBehind(agreesWithName(file) || liesInNamedPeriod())
                        .map(this::outOfSequence))
                .or(() -> length(known));
    }

    /** Names count as evidence where those of most neighbours agree with their rows. */
    private Optional<Finding> againstName(List<Profile> known, boolean isExact) {
        if (file.stated().isEmpty()) {
            return Optional.empty();
        }
        boolean isFar = !agreesWithName(file) && mostly(known, this::agreesWithName);
        boolean isBeside = isExact
                && daysAfterName(file) != 0
                && !meetsNamedPeriod(file).orElse(true)
                && mostly(known, peer -> meetsNamedPeriod(peer).orElse(false));
        if (!isFar && !isBeside) {
            return Optional.empty();
        }
        Message reason = Message.of("unusual.named")
                .with("column", column.title())
                .with("period", period(own))
                .with("date", file.stated().get());
        return Optional.of(Finding.of(reason, file, this::daysAfterName, 0));
    }

    private static boolean mostly(List<Profile> known, Predicate<Profile> holds) {
        return 3 * known.stream().filter(holds).count() >= 2L * known.size();
    }

    /** Empty for a name with a day, which may be that of an export, or with a year, which may be a financial one. */
    private Optional<Boolean> meetsNamedPeriod(Profile other) {
        ColumnFigures days = other.of(column);
        return StatedDate.ofName(other.file().name())
                .filter(StatedDate::isPartOfYear)
                .map(named ->
                        named.overlaps(LocalDate.ofEpochDay(days.firstDay()), LocalDate.ofEpochDay(days.lastDay())));
    }

    /** Whether the rows were compared with a date outside of them, and are near it. */
    boolean holds() {
        return agreesWithName(file)
                && (daysAfterName(file) == 0 || meetsNamedPeriod(file).orElse(true));
    }

    /** A file for each year may cover only a season. */
    private boolean liesInNamedPeriod() {
        LocalDate first = LocalDate.ofEpochDay(own.firstDay());
        LocalDate last = LocalDate.ofEpochDay(own.lastDay());
        return StatedDate.ofName(file.file().name())
                .filter(named -> named.overlaps(first, first) && named.overlaps(last, last))
                .isPresent();
    }

    private boolean agreesWithName(Profile other) {
        return Math.abs(daysAfterName(other)) <= MAX_DAYS_BACK;
    }

    /** 0 if the rows cover the date of the name; NaN if one of the two is missing. */
    private double daysAfterName(Profile other) {
        ColumnFigures days = other.of(column);
        return other.stated()
                .filter(any -> days.hasDays())
                .map(LocalDate::toEpochDay)
                .map(date -> (double) (Math.max(days.firstDay(), Math.min(days.lastDay(), date)) - date))
                .orElse(Double.NaN);
    }

    private Finding outOfSequence(Profile before) {
        Message reason = Message.of("unusual.period")
                .with("column", column.title())
                .with("period", period(own))
                .with("usual", period(before.of(column)));
        return Finding.of(
                reason,
                file,
                other -> other.of(column).hasDays() ? (double) other.of(column).lastDay() : Double.NaN,
                (double) before.of(column).lastDay());
    }

    private Optional<Finding> length(List<Profile> known) {
        LongSummaryStatistics days =
                known.stream().mapToLong(peer -> peer.of(column).days()).summaryStatistics();
        long min = days.getMin();
        long max = days.getMax();
        boolean isSteady = (double) min > SHORT_FACTOR * (double) max;
        boolean isComplete =
                file.rows().stored() >= Math.max(MIN_ROWS, 10 * file.rows().quarantined());
        boolean isShort = isSteady
                && isComplete
                && min - own.days() >= MIN_DAYS
                && (double) own.days() < SHORT_FACTOR * (double) min;
        boolean isLong = own.days() - max >= (isSteady ? 2 * MIN_DAYS : MAX_DAYS_AHEAD)
                && (double) own.days() > LONG_FACTOR * (double) max;
        if (!isShort && !isLong) {
            return Optional.empty();
        }
        long usual = isShort ? min : max;
        Message reason = Message.of("unusual.days")
                .with("column", column.title())
                .with("days", own.days())
                .with("period", period(own))
                .with("usual", usual)
                .with("files", Comparison.among(file, known));
        return Optional.of(Finding.of(
                        reason,
                        file,
                        other -> other.of(column).hasDays()
                                ? Math.log((double) other.of(column).days())
                                : Double.NaN,
                        Math.log((double) usual))
                .cutIf(isShort));
    }

    private static Message period(ColumnFigures days) {
        return Message.of("comparison.period")
                .with("from", LocalDate.ofEpochDay(days.firstDay()))
                .with("to", LocalDate.ofEpochDay(days.lastDay()));
    }
}
