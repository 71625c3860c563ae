package io.landfall.engine.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.message.Message;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the days of a column: whether they follow those of the last files, and cover about as much time. */
final class PeriodCheck {
    /** A late or corrected file of the last months is usual. */
    private static final int MAX_DAYS_BACK = 125;

    /** A few missing months are usual; a wrong year is not. */
    private static final int MAX_DAYS_AHEAD = 300;

    private static final double SHORT_FACTOR = 0.65;
    private static final double LONG_FACTOR = 1.8;
    private static final int MIN_DAYS = 7;

    /** Fewer rows need not reach the ends of their period. */
    private static final int MIN_ROWS = 12;

    private PeriodCheck() {}

    static Optional<Message> reason(Profile file, List<Profile> peers, Column column, List<Column> columns) {
        ColumnFigures own = file.of(column);
        ColumnFigures newest = peers.get(0).of(column);
        if (Math.abs(own.lastDay() - newest.lastDay()) <= MAX_DAYS_BACK
                && Math.abs(own.days() - newest.days()) < MIN_DAYS) {
            return Optional.empty();
        }
        List<Profile> known =
                peers.stream().filter(peer -> peer.of(column).hasDays()).toList();
        if (known.size() < Baseline.MIN_FILES) {
            return Optional.empty();
        }
        List<Profile> series = series(file, known, columns);
        if (!series.isEmpty() && isOutOfSequence(file, series, column)) {
            return Optional.of(Message.of("unusual.period")
                    .with("column", column.title())
                    .with("period", period(own))
                    .with("usual", period(series.get(0).of(column))));
        }
        long min =
                known.stream().mapToLong(peer -> peer.of(column).days()).min().orElseThrow();
        long max =
                known.stream().mapToLong(peer -> peer.of(column).days()).max().orElseThrow();
        boolean isSteady = (double) min > SHORT_FACTOR * (double) max;
        boolean isComplete =
                file.rows().stored() >= Math.max(MIN_ROWS, 10 * file.rows().quarantined());
        boolean isShort = isSteady
                && isComplete
                && min - own.days() >= MIN_DAYS
                && (double) own.days() < SHORT_FACTOR * (double) min;
        boolean isLong = own.days() - max >= (isSteady ? MIN_DAYS : MAX_DAYS_AHEAD)
                && (double) own.days() > LONG_FACTOR * (double) max;
        return isShort || isLong
                ? Optional.of(Message.of("unusual.days")
                        .with("column", column.title())
                        .with("days", own.days())
                        .with("period", period(own))
                        .with("usual", isShort ? min : max)
                        .with("files", Comparison.among(known)))
                : Optional.empty();
    }

    /** The files that this one continues. A text that is the same in all rows and in many files, such as a station, names a series. */
    private static List<Profile> series(Profile file, List<Profile> peers, List<Column> columns) {
        List<Profile> series = new ArrayList<>(peers);
        series.removeIf(peer -> Profile.ORDER.compare(peer, file) > 0);
        if (series.stream().anyMatch(peer -> peer.sender().equals(file.sender()))) {
            series.removeIf(peer -> !peer.sender().equals(file.sender()));
        }
        for (Column column : columns) {
            Set<String> own = file.of(column).values().keySet();
            List<Set<String>> others = peers.stream()
                    .map(peer -> peer.of(column).values().keySet())
                    .distinct()
                    .toList();
            if (own.size() == 1
                    && others.size() * 6 <= peers.size()
                    && others.stream().allMatch(values -> values.size() == 1)) {
                series.removeIf(peer -> !peer.of(column).values().keySet().equals(own));
            }
        }
        return series;
    }

    private static boolean isOutOfSequence(Profile file, List<Profile> series, Column column) {
        double step = series.size() == 1
                ? 0
                : Comparison.quantile(
                        IntStream.range(1, series.size()).mapToDouble(place -> (double)
                                Math.abs(series.get(place - 1).of(column).lastDay()
                                        - series.get(place).of(column).lastDay())),
                        0.75);
        double pace = Math.max(
                step,
                Comparison.quantile(
                        series.stream()
                                .mapToDouble(peer -> (double) peer.of(column).days()),
                        0.5));
        long latest = series.stream()
                .mapToLong(peer -> peer.of(column).lastDay())
                .max()
                .orElseThrow();
        long own = file.of(column).lastDay();
        if (own > latest) {
            long waited =
                    Duration.between(series.get(0).arrived(), file.arrived()).toDays();
            return (double) (own - latest - waited) > Math.max(MAX_DAYS_AHEAD, 3 * pace);
        }
        // A file that is sent again keeps its period, however old that is.
        return Stream.concat(
                        series.stream().limit(2),
                        series.stream()
                                .filter(peer ->
                                        peer.file().fileId().equals(file.file().fileId())))
                .allMatch(peer -> (double) (peer.of(column).lastDay() - own) > Math.max(MAX_DAYS_BACK, 1.5 * pace));
    }

    private static Message period(ColumnFigures days) {
        return Message.of("comparison.period")
                .with("from", LocalDate.ofEpochDay(days.firstDay()))
                .with("to", LocalDate.ofEpochDay(days.lastDay()));
    }
}
