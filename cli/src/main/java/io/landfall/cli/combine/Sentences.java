package io.landfall.cli.combine;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesWords;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Phrases;
import io.landfall.reading.check.UnstoredRows.Held;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table in plain sentences, for the terminal and the workbook. They have external text, which the caller must make safe. */
record Sentences(Table table) {
    static final String CANDIDATES = "These columns may be amounts. Their sums are not checked, and none is the total:";

    private static final int MAX_NAMES = 8;
    private static final int MAX_CANDIDATES = 12;

    private DatasetContract contract() {
        return table.contract();
    }

    private boolean isForm() {
        return TotalRules.of(contract()).form().isPresent();
    }

    String size() {
        long columns = table.columns().stream()
                .filter(column -> !column.name().startsWith("_"))
                .count();
        return Summary.count(table.rows(), "row") + " and " + Summary.count(columns, "column") + " from "
                + Summary.count(table.files(), "file");
    }

    /** How the files relate, the date, the senders and the key. */
    List<String> understood() {
        return Stream.concat(
                        relation().stream(),
                        Stream.of(date(), senders().orElse("All files are taken as those of one sender."), key()))
                .toList();
    }

    Optional<String> relation() {
        return contract()
                .series()
                .map(series ->
                        isForm() ? "The files are a fixed form, so each line has its own total." : relation(series));
    }

    private static String relation(SeriesRules series) {
        return switch (series.kind()) {
            case ADDITIONS -> "Each file adds its rows.";
            case OVERLAPPING -> "The files overlap, and the latest version of each row counts.";
            case CUMULATIVE -> "Each file repeats the earlier ones of its period, and replaces them.";
            case SNAPSHOTS -> "Each file shows the state of one day, so a total is that of the last day in its period.";
        };
    }

    private String date() {
        Optional<String> time = contract().overview().time();
        return contract()
                .series()
                .filter(series -> series.kind() == SeriesRules.Kind.SNAPSHOTS
                        || (time.isPresent() && series.dateColumn().equals(time)))
                .map(series -> "The date of a file comes "
                        + SeriesWords.of(series.date()).english() + ".")
                .or(() -> time.map(column -> "The date of a row is in " + titles(List.of(column)) + "."))
                .orElse("The rows have no date.");
    }

    Optional<String> senders() {
        List<String> senders = isForm() ? table.senders() : contract().senders().names();
        return senders.size() < 2
                ? Optional.empty()
                : Optional.of("The totals add up " + Summary.count(senders.size(), "sender") + ": "
                        + Phrases.first(senders, MAX_NAMES).english() + ".");
    }

    private String key() {
        return contract().fileRules().keys().stream()
                .findFirst()
                .map(key -> "A row is identified by " + titles(key) + ".")
                .orElse("There is no key that identifies a row.");
    }

    /** Present if the table has numbers, and no total. */
    Optional<String> withoutTotal() {
        return Optional.of("No column is added up. To choose one, use --sum, or overview.sums in a contract.")
                .filter(any -> table.figures().isEmpty()
                        && contract().overview().sums().isEmpty()
                        && !OverviewColumns.numbers(contract().columns()).isEmpty());
    }

    /** The sums among which a person may choose, a line each below a heading; empty if the table has a total. */
    List<String> candidates() {
        List<String> lines = new ArrayList<>();
        table.candidates().stream()
                .limit(MAX_CANDIDATES)
                .map(figure -> PeriodTotals.column(contract(), figure, List.of()))
                .forEach(cells -> lines.add("  " + cells.get(0) + ": " + Summary.text(cells.get(1))));
        if (table.candidates().size() > MAX_CANDIDATES) {
            lines.add("  and " + (table.candidates().size() - MAX_CANDIDATES) + " more, which --json lists");
        }
        if (!lines.isEmpty()) {
            lines.add(0, CANDIDATES);
        }
        return lines;
    }

    /** The summed columns with their totals. The lines of a form have none in common. */
    String sums() {
        if (table.figures().isEmpty()) {
            return "No column is added up.";
        }
        if (isForm()) {
            return "Each line has a total of " + titles(contract().overview().sums()) + ".";
        }
        List<String> totals = table.figures().stream()
                .map(figure -> PeriodTotals.column(contract(), figure, List.of()))
                .map(cells -> Summary.text(cells.get(1)) + " for " + cells.get(0))
                .toList();
        return (totals.size() == 1 ? "The total is " : "The totals are ")
                + Phrases.first(totals, MAX_NAMES).english() + ".";
    }

    private String titles(List<String> columns) {
        return columns.stream()
                .map(column -> '"' + contract().titleOf(column) + '"')
                .collect(Collectors.joining(" and "));
    }

    /** What the totals lack; empty if they are those of the whole folder. */
    List<String> missing(Remarks remarks) {
        return Stream.concat(uncounted(remarks).stream(), elsewhere(remarks).stream())
                .toList();
    }

    private Optional<String> elsewhere(Remarks remarks) {
        List<String> parts = new ArrayList<>();
        table.otherFiles().stream()
                .sorted()
                .collect(Collectors.groupingBy(remarks.headless::contains, TreeMap::new, Collectors.toList()))
                .forEach((isHeadless, files) -> parts.add(Summary.count(files.size(), "file")
                        + (isHeadless ? " without a header (" : " with other headers (")
                        + Phrases.first(files, Summary.MAX_NAMES).english() + ")"));
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of("Not in this table: " + String.join(", and ", parts) + ".");
    }

    private Optional<String> uncounted(Remarks remarks) {
        List<String> parts = new ArrayList<>();
        int waiting = table.own(remarks.waiting).size();
        int refused = table.own(remarks.refused).size();
        if (waiting > 0) {
            parts.add(Summary.count(waiting, "file") + " with an open question");
        }
        if (refused > 0) {
            parts.add(Summary.count(refused, "file") + " that can't be read");
        }
        if (table.rejected() > 0) {
            parts.add(Summary.count(table.rejected(), "rejected row")
                    + table.held().entrySet().stream()
                            .findFirst()
                            .map(main -> amount(main.getKey(), main.getValue()))
                            .orElse(""));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of("Missing: " + String.join("; ", parts) + ".");
    }

    private String amount(String column, Held held) {
        String title = titles(List.of(column));
        if (held.rows() == 0) {
            return " whose " + title + " can't be read";
        }
        return " with " + Summary.text(held.amount()) + " in " + title
                + (held.rows() < table.rejected()
                        ? ", not counting " + Summary.count(table.rejected() - held.rows(), "unreadable value")
                        : "");
    }
}
