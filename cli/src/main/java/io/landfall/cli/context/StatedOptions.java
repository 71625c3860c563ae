package io.landfall.cli.context;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.drafting.sample.Stated;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options by which a person states what a draft would otherwise guess. */
public final class StatedOptions {
    /** In place of columns. */
    public static final String NONE = "none";

    private static final String KINDS = "additions, overlapping, cumulative, snapshots or senders";

    @Option(
            names = "--series",
            paramLabel = "kind",
            description = "How the files relate: " + KINDS + " (default: guessed).")
    private Optional<String> series = Optional.empty();

    @Option(
            names = "--key",
            paramLabel = "column",
            description = "The column that identifies a row, or none. Repeat it for several (default: guessed).")
    private List<String> key = new ArrayList<>();

    @Option(
            names = "--sum",
            paramLabel = "column",
            description = "A column to add up, or none. Repeat it for several (default: guessed).")
    private List<String> sums = new ArrayList<>();

    public Stated stated() throws WrongInputException {
        Optional<Stated.Relation> relation = Stream.of(Stated.Relation.values())
                .filter(each -> each.name().equalsIgnoreCase(series.orElse("")))
                .findFirst();
        if (series.isPresent() && relation.isEmpty()) {
            throw new WrongInputException("--series " + series.get() + ": must be " + KINDS);
        }
        return new Stated(relation, columns(key), columns(sums));
    }

    private static Optional<List<String>> columns(List<String> given) {
        return given.isEmpty() ? Optional.empty() : Optional.of(given.equals(List.of(NONE)) ? List.of() : given);
    }

    /** Refuses a stated column that none of the drafted tables has, and a sum of what is no number. */
    public static void check(Stated stated, List<DatasetContract> drafts) throws WrongInputException {
        List<Column> all =
                drafts.stream().flatMap(draft -> draft.columns().stream()).toList();
        for (String name : stated.key().orElse(List.of())) {
            check("--key", name, all, "columns");
        }
        for (String name : stated.sums().orElse(List.of())) {
            check("--sum", name, OverviewColumns.numbers(all), "columns of numbers");
        }
    }

    private static void check(String option, String name, List<Column> possible, String kind)
            throws WrongInputException {
        if (Stated.column(name, possible).isEmpty()) {
            String titles = possible.stream()
                    .map(column -> '"' + column.title() + '"')
                    .distinct()
                    .collect(Collectors.joining(", "));
            throw new WrongInputException(option + " " + name + ": "
                    + (titles.isEmpty() ? "the files have no " + kind : "is not one of the " + kind + ": " + titles)
                    + (name.contains(",") ? ". For several columns, repeat " + option : ""));
        }
    }
}
