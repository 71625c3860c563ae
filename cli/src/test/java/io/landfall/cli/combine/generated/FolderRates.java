package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.FolderHabit.Look;
import io.landfall.cli.combine.generated.FolderScore.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rates of a series of trials of folders. A share of no folders is 0. */
record FolderRates(List<FolderTrial> trials) {
    FolderRates {
        trials = List.copyOf(trials);
    }

    int count(Outcome outcome) {
        return only(trial -> trial.is(outcome)).trials.size();
    }

    double rightPercent() {
        return percent(trial -> trial.is(Outcome.RIGHT));
    }

    int unreached() {
        return only(trial -> trial.way().isEmpty()).trials.size();
    }

    double cleanDoubtedPercent() {
        return only(trial -> trial.looks(Look.CLEAN)).percent(FolderTrial::isDoubted);
    }

    String summary() {
        FolderRates clean = only(trial -> trial.looks(Look.CLEAN));
        FolderRates ambiguous = only(trial -> trial.looks(Look.AMBIGUOUS));
        return String.format(
                Locale.ROOT,
                "%d folders: %.1f %% right, %d guessed, %d flagged, %d misadvised, %d silent; %d not reached with three answers,"
                        + " %d with more than three questions. %d clean: %.1f %% right, %.1f %% doubted. %d ambiguous: %.1f %% right",
                trials.size(),
                rightPercent(),
                count(Outcome.GUESSED),
                count(Outcome.FLAGGED),
                count(Outcome.MISADVISED),
                count(Outcome.SILENT),
                unreached(),
                only(trial -> trial.score().questions() > 3).trials.size(),
                clean.trials.size(),
                clean.rightPercent(),
                cleanDoubtedPercent(),
                ambiguous.trials.size(),
                ambiguous.rightPercent());
    }

    /** A table of the stories and habits that occurred, the worst first. A folder counts for each of its habits. */
    String byHabit() {
        return Stream.<Enum<?>>concat(Stream.of(Story.values()), Stream.of(FolderHabit.values()))
                .filter(habit -> !with(habit).trials.isEmpty())
                .sorted(Comparator.comparingDouble(habit -> with(habit).rightPercent()))
                .map(habit -> with(habit).line(habit))
                .collect(Collectors.joining("\n", "story or habit         folders not right misadvised silent\n", ""));
    }

    private String line(Enum<?> habit) {
        return String.format(
                Locale.ROOT,
                "%-24s %5d %7.0f %% %10d %6d",
                habit,
                trials.size(),
                100 - rightPercent(),
                count(Outcome.MISADVISED),
                count(Outcome.SILENT));
    }

    private FolderRates with(Enum<?> habit) {
        return only(trial -> habit instanceof FolderHabit drawn
                ? trial.folder().plan.has(drawn)
                : habit.equals(trial.folder().plan.story));
    }

    private FolderRates only(Predicate<FolderTrial> condition) {
        return new FolderRates(trials.stream().filter(condition).toList());
    }

    private double percent(Predicate<FolderTrial> condition) {
        return trials.isEmpty() ? 0 : 100.0 * only(condition).trials.size() / trials.size();
    }
}
