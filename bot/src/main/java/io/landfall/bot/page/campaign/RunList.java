package io.landfall.bot.page.campaign;

import io.landfall.bot.page.picture.ChartOptions;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All runs of a dataset, and one page of those that were chosen. */
public record RunList(DatasetContract contract, List<Run> all, RunChoice choice) {
    /** Runs on a page. */
    public static final int PAGE = 200;

    private static final int MAX_PARAMETERS = 4;

    /** Those on this page. */
    public List<Run> shown() {
        return all.stream()
                .filter(choice::takes)
                .skip(choice.from())
                .limit(PAGE)
                .toList();
    }

    public boolean hasMore() {
        return count(choice::takes) > choice.from() + PAGE;
    }

    /** Among all runs. */
    public long count(Predicate<Run> condition) {
        return all.stream().filter(condition).count();
    }

    /** The channels that people can choose. */
    public List<String> offered() {
        return Stream.concat(
                        Recording.of(contract).stream()
                                .flatMap(recording -> recording.channels().stream())
                                .map(Column::name),
                        ChartOptions.ticked(contract).stream())
                .distinct()
                .toList();
    }

    /** The channels whose extremes are shown. */
    public List<String> channels() {
        List<String> chosen = choice.channels().stream()
                .filter(offered()::contains)
                .limit(ChartOptions.MAX_PICKED)
                .toList();
        return chosen.isEmpty() ? ChartOptions.ticked(contract) : chosen;
    }

    /** The names of a few parameters; those that differ between runs come first. */
    public List<String> parameters() {
        Map<String, Set<String>> values = new TreeMap<>();
        all.forEach(run -> run.parameters()
                .forEach((name, value) ->
                        values.computeIfAbsent(name, any -> new HashSet<>()).add(value)));
        return values.entrySet().stream()
                .sorted(Comparator.comparing(parameter -> parameter.getValue().size() == 1))
                .map(Map.Entry::getKey)
                .limit(MAX_PARAMETERS)
                .toList();
    }
}
