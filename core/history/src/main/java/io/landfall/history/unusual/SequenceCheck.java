package io.landfall.history.unusual;

import static io.landfall.history.unusual.PeriodCheck.MAX_DAYS_AHEAD;
import static io.landfall.history.unusual.PeriodCheck.MAX_DAYS_BACK;

import io.landfall.contract.dataset.Column;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a file whose dates leave the sequence of the others. While files come in the order of their dates, each should follow the last
 * one. An archive comes in any order, and then only a file far from all others stands out.
 */
final class SequenceCheck {
    /** Senders end their months on different days. */
    private static final int MIN_SLACK_DAYS = 7;

    private final Profile file;
    private final Column column;
    private final List<Column> columns;
    private final Baseline baseline;

    SequenceCheck(Profile file, Column column, List<Column> columns, Baseline baseline) {
        this.file = file;
        this.column = column;
        this.columns = columns;
        this.baseline = baseline;
    }

    /**
     * The file that this one should have followed, if it does not.
     *
     * @param isNamedSo whether its name agrees with its dates, so that only dates in the future are in doubt
     */
    Optional<Profile> leftBehind(boolean isNamedSo) {
        long arrival = LocalDate.ofInstant(file.arrived(), ZoneOffset.UTC).toEpochDay();
        if (isNamedSo && file.of(column).firstDay() - arrival <= MAX_DAYS_AHEAD) {
            return Optional.empty();
        }
        List<Profile> arrived = dated(baseline.arrivedBefore(file));
        if (arrived.isEmpty() || distance(arrived.get(0)) <= MAX_DAYS_BACK) {
            return Optional.empty();
        }
        List<Profile> series = series(arrived);
        if (series.isEmpty()) {
            return Optional.empty();
        }
        double pace = pace(series);
        boolean isFollowed = baseline.arrivedNext(file)
                .filter(next -> next.of(column).hasDays() && (double) distance(next) <= backLimit(pace))
                .isPresent();
        return !isFollowed && isOut(series, pace) ? Optional.of(series.get(0)) : Optional.empty();
    }

    private boolean isOut(List<Profile> series, double pace) {
        long latest = series.stream().mapToLong(this::last).max().orElseThrow();
        long waited = Duration.between(series.get(0).arrived(), file.arrived()).toDays();
        double far = Math.max(MAX_DAYS_AHEAD, 3 * pace);
        List<Profile> before = undoubted(baseline.before(file));
        List<Profile> after = undoubted(baseline.after(file));
        List<Profile> near = Stream.concat(before.stream(), after.stream()).toList();
        boolean isAlone = near.stream().allMatch(other -> (double) distance(other) > far);
        if (last(file) > latest) {
            // A whole year may follow a first, short one. A stray date makes a file too long instead.
            return isAlone && (double) (last(file) - latest - waited) > far && !beginsAfter(latest);
        }
        if (!isInOrder(series)) {
            return isAlone;
        }
        // A file that is sent again keeps its period, however old that is.
        return Stream.concat(series.stream().limit(2), near.stream().filter(file::isAtPathOf))
                        .allMatch(other -> (double) (last(other) - last(file)) > backLimit(pace))
                && !fillsAGap(before, after, pace);
    }

    private boolean beginsAfter(long day) {
        long gap = file.of(column).firstDay() - day;
        return gap >= 0 && gap <= MIN_SLACK_DAYS;
    }

    private boolean isInOrder(List<Profile> lastFirst) {
        return IntStream.range(0, Math.min(Baseline.MIN_FILES, lastFirst.size()))
                .allMatch(place -> {
                    Profile one = lastFirst.get(place);
                    long limit =
                            last(one) + Math.max(MIN_SLACK_DAYS, one.of(column).days() / 2);
                    return lastFirst.stream().skip(place).allMatch(earlier -> last(earlier) <= limit);
                });
    }

    /** Whether it is a missing file between two others, or the one just before the first. */
    private boolean fillsAGap(List<Profile> before, List<Profile> after, double pace) {
        return !after.isEmpty()
                && Stream.concat(before.stream().limit(1), after.stream().limit(1))
                        .allMatch(other -> (double) distance(other) <= 2.5 * pace && !sharesDaysWith(other, pace));
    }

    /** A few rows may reach into the period of the next file. */
    private boolean sharesDaysWith(Profile other, double pace) {
        return (double) distance(other) < 0.5 * pace
                && other.of(column).firstDay() <= last(file)
                && file.of(column).firstDay() <= last(other);
    }

    /** A text that is the same in all rows and in many files, such as a station, names a series. */
    private List<Profile> series(List<Profile> arrived) {
        List<Profile> series = new ArrayList<>(arrived);
        for (Column text : columns) {
            Set<String> own = file.of(text).values().keySet();
            List<Set<String>> others = arrived.stream()
                    .map(peer -> peer.of(text).values().keySet())
                    .distinct()
                    .toList();
            if (own.size() == 1
                    && others.size() * 6 <= arrived.size()
                    && others.stream().allMatch(values -> values.size() == 1)) {
                series.removeIf(peer -> !peer.of(text).values().keySet().equals(own));
            }
        }
        return series;
    }

    /** The days from one file to the next. */
    private double pace(List<Profile> series) {
        double step = series.size() == 1
                ? 0
                : Comparison.quantile(
                        IntStream.range(1, series.size()).mapToDouble(place ->
                                (double) Math.abs(last(series.get(place - 1)) - last(series.get(place)))),
                        0.75);
        return Math.max(
                step,
                Comparison.quantile(
                        series.stream()
                                .mapToDouble(peer -> (double) peer.of(column).days()),
                        0.5));
    }

    private static double backLimit(double pace) {
        return Math.max(MAX_DAYS_BACK, 1.5 * pace);
    }

    private List<Profile> undoubted(List<Profile> files) {
        return dated(files).stream()
                .filter(other -> baseline.doubtOf(other).isEmpty())
                .toList();
    }

    private List<Profile> dated(List<Profile> files) {
        return files.stream().filter(other -> other.of(column).hasDays()).toList();
    }

    private long distance(Profile other) {
        return Math.abs(last(other) - last(file));
    }

    private long last(Profile other) {
        return other.of(column).lastDay();
    }
}
