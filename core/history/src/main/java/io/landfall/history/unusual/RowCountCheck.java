package io.landfall.history.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.message.Message;
import io.landfall.rows.profile.ColumnFigures;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Compares the number of rows. Missing rows are measured against the forecast that fitted the neighbours best: their median,
 * the file before, or the same period of the last season. Many rows are normal in a busy season, so that limit is wide.
 */
final class RowCountCheck {
    private static final double MIN_DROP = Math.log(1.5);
    private static final double MIN_DROP_IF_UNSURE = Math.log(2.4);
    private static final int MIN_VARYING_FILES = 8;
    private static final double GROSS_FACTOR = 3;
    private static final double STEADY_FACTOR = 1.15;
    private static final double DOUBLED_FACTOR = 1.8;
    private static final int MIN_STEADY_FILES = 12;
    private static final int MIN_DIFFERENCE = 10;

    /** The error that a seasonal forecast is assumed to have until earlier files show its own. */
    private static final double ASSUMED_ERROR = 0.15;

    private static final int YEAR_DAYS = 365;
    private static final int WEEK_DAYS = 7;

    private RowCountCheck() {}

    /** A number of rows, and how far below it a usual file may be; both as logarithms. */
    private record Forecast(double logRows, double tolerance) {
        /** About 2.5 times the usual error, and much more while few errors are known. */
        static Forecast of(double logRows, List<Double> errors) {
            double count = errors.size();
            double error =
                    Math.sqrt(errors.stream().mapToDouble(each -> each * each).sum() / count);
            return new Forecast(logRows, (2.5 + 80 / (count * count)) * error);
        }
    }

    static Optional<Finding> finding(Profile file, List<Profile> peers, Optional<Column> time) {
        long rows = file.rows().read();
        long min = Long.MAX_VALUE;
        long max = 0;
        for (Profile peer : peers) {
            min = Math.min(min, peer.rows().read());
            max = Math.max(max, peer.rows().read());
        }
        double share = (double) rows / (double) max;
        if (peers.size() < Baseline.MIN_FILES
                || Math.abs(rows - max) < MIN_DIFFERENCE
                || Math.abs(Math.log(share)) < MIN_DROP) {
            return Optional.empty();
        }
        boolean areAlike = (double) max < STEADY_FACTOR * (double) min;
        if (rows > max) {
            boolean isSteady = peers.size() >= MIN_STEADY_FILES && areAlike;
            return share < (isSteady ? DOUBLED_FACTOR : GROSS_FACTOR)
                    ? Optional.empty()
                    : Optional.of(Finding.of(
                            Message.of("unusual.many-rows")
                                    .with("rows", rows)
                                    .with("usual", max)
                                    .with("files", Comparison.among(file, peers)),
                            file,
                            RowCountCheck::log,
                            Math.log((double) max)));
        }
        // A few files may be alike by chance, and other senders may just be larger.
        boolean isOwn = peers.stream().allMatch(peer -> peer.sender().equals(file.sender()));
        boolean areMany = peers.size() >= MIN_VARYING_FILES;
        boolean isSure = isOwn ? areAlike || areMany : areAlike && areMany;
        Forecast forecast = forecast(file, peers, time);
        double expected = Math.exp(forecast.logRows());
        boolean isLow =
                forecast.logRows() - log(file) > Math.max(isSure ? MIN_DROP : MIN_DROP_IF_UNSURE, forecast.tolerance())
                        || (double) rows * GROSS_FACTOR < (double) min;
        boolean isChance = expected - (double) rows < 2 * Math.sqrt(expected);
        return !isLow || isChance
                ? Optional.empty()
                : Optional.of(Finding.of(
                                Message.of("unusual.few-rows")
                                        .with("rows", rows)
                                        .with("usual", Math.round(expected))
                                        .with("files", Comparison.among(file, peers)),
                                file,
                                RowCountCheck::log,
                                forecast.logRows())
                        .cutIf((double) max < DOUBLED_FACTOR * (double) min));
    }

    private static Forecast forecast(Profile file, List<Profile> peers, Optional<Column> time) {
        double median = Comparison.quantile(peers.stream().mapToDouble(RowCountCheck::log), 0.5);
        Forecast level = Forecast.of(
                median, peers.stream().map(peer -> log(peer) - median).toList());
        Profile next = peers.stream()
                .filter(peer -> Profile.BY_DATE.compare(peer, file) < 0)
                .findFirst()
                .orElse(peers.get(peers.size() - 1));
        Forecast previous = Forecast.of(
                log(next),
                IntStream.range(1, peers.size())
                        .mapToObj(place -> log(peers.get(place - 1)) - log(peers.get(place)))
                        .toList());
        Forecast plain = previous.tolerance() < level.tolerance() ? previous : level;
        Optional<Forecast> seasonal = time.filter(column -> file.of(column).hasDays())
                .filter(column -> !continuesDrop(file, next, peers, column))
                .flatMap(column -> seasonal(file, peers, column))
                .filter(found -> found.tolerance() < Math.max(MIN_DROP, plain.tolerance()));
        // Without a season to go by, a number that was accepted before is usual.
        double lowest = Comparison.quantile(peers.stream().mapToDouble(RowCountCheck::log), 0);
        return seasonal.orElse(new Forecast(
                plain.logRows(), Math.max(plain.tolerance(), plain.logRows() - lowest + Math.log(STEADY_FACTOR))));
    }

    /** After a lasting drop, the last season says nothing of the new level. */
    private static boolean continuesDrop(Profile file, Profile next, List<Profile> peers, Column time) {
        return Math.abs(log(file) - log(next)) < Math.log(STEADY_FACTOR)
                && next.of(time).hasDays()
                && seasonBefore(next, peers, time)
                        .filter(rows -> rows - log(next) > MIN_DROP)
                        .isPresent();
    }

    private static Optional<Forecast> seasonal(Profile file, List<Profile> peers, Column time) {
        return seasonBefore(file, peers, time).map(before -> {
            double[] changes = peers.stream()
                    .flatMap(peer -> seasonBefore(peer, peers, time).map(rows -> log(peer) - rows).stream())
                    .mapToDouble(Double::doubleValue)
                    .toArray();
            double growth = Arrays.stream(changes).sum() / (changes.length + 1);
            double squares = Arrays.stream(changes)
                    .map(change -> Math.pow(change - growth, 2))
                    .sum();
            return new Forecast(
                    before + growth, 3 * Math.sqrt((squares + ASSUMED_ERROR * ASSUMED_ERROR) / (changes.length + 1)));
        });
    }

    /** The logarithm of the rows a year before a file; a week before if it covers one day. */
    private static Optional<Double> seasonBefore(Profile file, List<Profile> peers, Column time) {
        ColumnFigures own = file.of(time);
        long day = own.firstDay() + own.days() / 2 - (own.days() == 1 ? WEEK_DAYS : YEAR_DAYS);
        return peers.stream()
                .filter(peer -> own.days() <= YEAR_DAYS + 1
                        && peer.of(time).firstDay() <= day
                        && day <= peer.of(time).lastDay())
                .map(RowCountCheck::log)
                .min(Comparator.naturalOrder());
    }

    private static double log(Profile file) {
        return Math.log((double) file.rows().read());
    }
}
