package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Score.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rates of a series of trials. A share of no files is 0. */
record Rates(List<Trial> trials) {
    Rates {
        trials = List.copyOf(trials);
    }

    double rightPercent() {
        return percent(trial -> trial.is(Outcome.RIGHT));
    }

    int silent() {
        return count(trial -> trial.is(Outcome.SILENT));
    }

    double cleanDoubtedPercent() {
        return only(Trial::clean).percent(Trial::isDoubted);
    }

    String summary() {
        Rates clean = only(Trial::clean);
        return String.format(
                Locale.ROOT,
                "%d files: %.1f %% right (%.1f %% without a doubt), %d flagged, %d silent. %d clean: %.1f %% right, %.1f %% doubted",
                trials.size(),
                rightPercent(),
                percent(trial -> trial.is(Outcome.RIGHT) && !trial.isDoubted()),
                count(trial -> trial.is(Outcome.FLAGGED)),
                silent(),
                clean.trials.size(),
                clean.rightPercent(),
                cleanDoubtedPercent());
    }

    /** A table of the habits that occurred, the worst first. A file counts for each of its habits. */
    String byHabit() {
        return Stream.of(Habit.values())
                .filter(habit -> !with(habit).trials.isEmpty())
                .sorted(Comparator.comparingDouble(habit -> with(habit).rightPercent()))
                .map(habit -> with(habit).line(habit))
                .collect(Collectors.joining("\n", "habit                        files  wrong silent\n", ""));
    }

    private String line(Habit habit) {
        return String.format(
                Locale.ROOT, "%-28s %5d %4.0f %% %6d", habit, trials.size(), 100 - rightPercent(), silent());
    }

    private Rates with(Habit habit) {
        return only(trial -> trial.habits().contains(habit));
    }

    private Rates only(Predicate<Trial> condition) {
        return new Rates(trials.stream().filter(condition).toList());
    }

    private int count(Predicate<Trial> condition) {
        return only(condition).trials.size();
    }

    private double percent(Predicate<Trial> condition) {
        return trials.isEmpty() ? 0 : 100.0 * count(condition) / trials.size();
    }
}
