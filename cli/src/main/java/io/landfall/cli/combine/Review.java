package io.landfall.cli.combine;

import io.landfall.cli.context.StatedOptions;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesWords;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.engine.draft.Stated;
import io.landfall.engine.draft.Stated.Relation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows a person what was understood before anything is written, and takes changes of the series, the key and the sums. */
final class Review {
    private final Terminal terminal;
    private final Interview interview;

    Review(Terminal terminal, Interview interview) {
        this.terminal = terminal;
        this.interview = interview;
    }

    /** False if the person has changed something: the interview then begins again with it. */
    boolean accepts(Result result) {
        if (!interview.asks() || result.tables().isEmpty()) {
            return true;
        }
        result.tables().forEach(table -> show(table, result.remarks()));
        String prompt = "Press Enter to write "
                + Terminal.plain(String.valueOf(result.tables().get(0).file().getFileName()))
                + ", or type what to change (series, key or sum): ";
        while (true) {
            String typed = interview.prompt(prompt).orElse("").toLowerCase(Locale.ROOT);
            Optional<Stated> changed = changed(typed, result);
            if (typed.isEmpty() || changed.isPresent()) {
                terminal.complain("");
                changed.ifPresent(interview::restart);
                return changed.isEmpty();
            }
        }
    }

    private void show(Table table, Remarks remarks) {
        Sentences sentences = new Sentences(table);
        terminal.complain(terminal.strong(Terminal.plain(table.contract().title())) + ": " + sentences.size());
        sentences.understood().forEach(sentence -> terminal.complain("  " + Terminal.plain(sentence)));
        terminal.complain("  " + terminal.strong(Terminal.plain(sentences.sums())));
        sentences.missing(remarks).forEach(text -> terminal.complain("  " + terminal.bad(Terminal.plain(text))));
        terminal.complain("");
    }

    private Optional<Stated> changed(String what, Result result) {
        Stated now = interview.stated();
        List<Column> columns = result.tables().stream()
                .flatMap(table -> table.contract().columns().stream())
                .toList();
        return switch (what) {
            case "series" -> series().map(series -> new Stated(Optional.of(series), now.key(), now.sums()));
            case "key" ->
                columns("Which columns identify a row?", columns)
                        .map(key -> new Stated(now.series(), Optional.of(key), now.sums()));
            case "sum", "sums" ->
                columns("Which columns are added up?", OverviewColumns.numbers(columns))
                        .map(sums -> new Stated(now.series(), now.key(), Optional.of(sums)));
            default -> Optional.empty();
        };
    }

    private Optional<Relation> series() {
        List<Relation> all = List.of(Relation.values());
        list("What does each file have?", all.stream().map(Review::label).toList());
        return numbers("One number", 1, all.size(), 1).map(chosen -> all.get(chosen.get(0) - 1));
    }

    private static String label(Relation relation) {
        String meaning = relation == Relation.SENDERS
                ? "the rows of another sender"
                : SeriesWords.of(SeriesRules.Kind.valueOf(relation.name())).english();
        return meaning + " (--series " + relation.name().toLowerCase(Locale.ROOT) + ")";
    }

    private Optional<List<String>> columns(String question, List<Column> columns) {
        List<String> titles = columns.stream().map(Column::title).distinct().toList();
        list(question, titles);
        terminal.complain("  0) " + StatedOptions.NONE);
        return numbers("One or more numbers", 0, titles.size(), Integer.MAX_VALUE)
                .map(chosen -> chosen.stream()
                        .filter(number -> number > 0)
                        .map(number -> titles.get(number - 1))
                        .toList());
    }

    private void list(String question, List<String> answers) {
        terminal.complain(terminal.busy(question));
        IntStream.range(0, answers.size())
                .forEach(i -> terminal.complain("  " + (i + 1) + ") " + Terminal.plain(answers.get(i))));
    }

    /** Asks until it gets numbers within a range; empty after Enter. */
    private Optional<List<Integer>> numbers(String wanted, int first, int last, int maxCount) {
        while (true) {
            String typed = interview
                    .prompt(wanted + ", " + first + " to " + last + " [Enter: no change]: ")
                    .orElse("");
            if (typed.isEmpty()) {
                return Optional.empty();
            }
            List<Integer> numbers = Stream.of(typed.split("[ ,]+", -1))
                    .map(word -> word.matches("\\d{1,5}") ? Integer.parseInt(word) : -1)
                    .distinct()
                    .toList();
            if (numbers.size() <= maxCount && numbers.stream().allMatch(each -> each >= first && each <= last)) {
                return Optional.of(numbers);
            }
        }
    }
}
