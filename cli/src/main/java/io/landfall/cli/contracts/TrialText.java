package io.landfall.cli.contracts;

import io.landfall.cli.statement.StatementText;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.text.UntrustedText;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.ContractTrial.Violation;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.totals.statement.ShownStatement;
import io.landfall.totals.verdict.ResultTable;
import io.landfall.totals.verdict.RunVerdict;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Prints what a contract makes of a file.
 *
 * @param examples how many rows to show for each broken rule
 */
record TrialText(PrintStream stream, int examples) {
    private static final int MOST_VIOLATIONS = 20;
    private static final int LONGEST_REASON = 200;
    private static final int MAX_CELL = 28;
    private static final int MAX_WIDTH = 116;
    private static final int MAX_PARAMETERS = 10;
    private static final int MAX_RESULTS = 10;

    void print(TryCommand.Outcome outcome, DatasetContract contract) {
        String name = UntrustedText.line(outcome.name(), 100);
        outcome.trial().ifPresent(trial -> {
            print(outcome.name(), trial, outcome.statement());
            table(
                    "  ",
                    TryCommand.headers(trial, contract),
                    trial.stored().kept().stream()
                            .map(row ->
                                    row.stream().map(value -> value.orElse("")).toList())
                            .toList());
            if (trial.statement().isPresent() && trial.stored().kept().isEmpty()) {
                stream.println();
            }
            results(trial);
        });
        outcome.obstacle()
                .ifPresent(cause -> stream.println(name
                        + (cause.question().isPresent() ? ": waits: " : ": refused: ")
                        + UntrustedText.message(cause.explanation())));
        List<Choice> choices = outcome.question().map(Question::choices).orElse(List.of());
        for (int i = 0; i < choices.size(); i++) {
            stream.println("  " + (i + 1) + ". " + choices.get(i).label());
            table("     ", choices.get(i).columns(), choices.get(i).rows());
        }
    }

    /** Prints how many rows pass, why others don't, and how the file was read. A statement replaces the checks that passed. */
    void print(String name, ContractTrial trial, Optional<Statement> statement) {
        stream.printf(
                Locale.ROOT,
                "%s: %,d of %,d rows pass%s%n",
                UntrustedText.line(name, 100),
                trial.rows() - trial.rejected(),
                trial.rows(),
                trial.rejected() == 0 ? "." : ". The others:");
        violations(trial);
        trial.layout()
                .ifPresent(
                        layout -> stream.println("  Layout: " + layout.inWords().onOneLine(LONGEST_REASON)));
        trial.checks()
                .failures()
                .forEach(failure -> stream.println("  Check failed: " + failure.onOneLine(LONGEST_REASON)));
        (statement.isPresent()
                        ? trial.checks().claims(Check.State.NOT_CHECKED)
                        : trial.checks().withoutFailures())
                .ifAny()
                .ifPresent(others -> stream.println("  Checks: " + others.onOneLine(LONGEST_REASON)));
        trial.notes().stream()
                .filter(note -> !CheckList.isReason(note))
                .filter(note -> statement.isEmpty() || !ShownStatement.replaces(note))
                .forEach(note ->
                        stream.println((RunVerdict.isNote(note) ? "  " : "  Note: ") + note.onOneLine(LONGEST_REASON)));
        if (!trial.parameters().isEmpty()) {
            stream.println("  Parameters: "
                    + Phrases.first(
                                    new TreeMap<>(trial.parameters())
                                            .entrySet().stream()
                                                    .map(each -> each.getKey() + " = " + each.getValue())
                                                    .toList(),
                                    MAX_PARAMETERS)
                            .onOneLine(2 * MAX_CELL));
        }
        statement.ifPresent(found -> StatementText.lines(found).forEach(stream::println));
    }

    private void results(ContractTrial trial) {
        trial.results().forEach((table, rows) -> {
            if (table != ResultTable.VERDICT && !rows.isEmpty()) {
                stream.println("  Table " + table.tableName()
                        + (rows.size() > MAX_RESULTS ? ", first rows of " + rows.size() + " (--json has all):" : ":"));
                table(
                        "    ",
                        List.copyOf(rows.get(0).keySet()),
                        rows.stream()
                                .limit(MAX_RESULTS)
                                .map(row -> row.values().stream()
                                        .map(value -> value.orElse("").toString())
                                        .toList())
                                .toList());
            }
        });
    }

    private static String place(RejectedRow row) {
        return (row.sheet().isEmpty() ? "line " : "sheet " + UntrustedText.line(row.sheet(), LONGEST_REASON) + ", row ")
                + row.line();
    }

    private void violations(ContractTrial trial) {
        for (Violation violation : trial.violations()
                .subList(0, Math.min(MOST_VIOLATIONS, trial.violations().size()))) {
            stream.printf(
                    Locale.ROOT,
                    "  %,d row%s %s: %s%n",
                    violation.rows(),
                    violation.rows() == 1 ? "," : "s, first",
                    place(violation.first()),
                    UntrustedText.line(violation.first().first().reason().english(), LONGEST_REASON));
            violation.examples().stream()
                    .skip(1)
                    .limit(examples - 1L)
                    .forEach(row -> stream.printf(
                            Locale.ROOT,
                            "      %s: %s%n",
                            place(row),
                            UntrustedText.line(row.first().reason().english(), LONGEST_REASON)));
        }
        if (trial.violations().size() > MOST_VIOLATIONS) {
            stream.println("  and " + (trial.violations().size() - MOST_VIOLATIONS) + " other rules");
        }
    }

    /** Of a wide table the first and the last columns are shown, since SQL adds its own at the end. */
    private void table(String indent, List<String> headers, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return;
        }
        List<List<String>> cells = Stream.concat(Stream.of(headers), rows.stream())
                .map(row -> row.stream()
                        .map(cell -> UntrustedText.line(cell, MAX_CELL))
                        .toList())
                .toList();
        SortedMap<Integer, Integer> widths = new TreeMap<>();
        int left = MAX_WIDTH - indent.length();
        for (int n = 0; n < headers.size(); n++) {
            int column = n % 2 == 0 ? n / 2 : headers.size() - 1 - n / 2;
            int width = cells.stream()
                    .mapToInt(row -> row.get(column).length())
                    .max()
                    .orElse(0);
            left -= width + 2;
            if (left < 0) {
                break;
            }
            widths.put(column, width);
        }
        stream.println();
        for (List<String> row : cells) {
            StringBuilder line = new StringBuilder(indent);
            widths.forEach((column, width) -> line.append(column == 0 || widths.containsKey(column - 1) ? "" : "…  ")
                    .append(row.get(column))
                    .append(" ".repeat(width + 2 - row.get(column).length())));
            stream.println(line.toString().stripTrailing());
        }
        stream.println(
                widths.size() < headers.size()
                        ? indent + widths.size() + " of " + headers.size() + " columns; --json has all."
                        : "");
    }
}
