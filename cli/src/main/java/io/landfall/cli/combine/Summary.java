package io.landfall.cli.combine;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.engine.history.rows.Figure;
import io.landfall.publish.table.AnswerFile;
import io.landfall.publish.table.RowsWorkbook;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The result for people: the totals by period, what was decided, what is missing, and where the rows are. */
final class Summary {
    static final int MAX_NAMES = 3;

    private static final int MAX_FIGURES = 4;

    private static final int MAX_REMARKS = 8;
    private static final int MAX_TITLE_LENGTH = 30;

    private final Terminal terminal;
    private final Path caller;

    /** Paths are shown as seen from the caller's folder. */
    Summary(Terminal terminal, Path caller) {
        this.terminal = terminal;
        this.caller = caller.toAbsolutePath().normalize();
    }

    static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    void print(Result result, boolean withAnswers) {
        result.tables().forEach(this::printTotals);
        if (withAnswers) {
            section(
                    "Recommended answers that were taken",
                    result.decisions().stream()
                            .flatMap(each -> each.answer().map(answer -> each.question() + " → " + answer).stream())
                            .toList(),
                    MAX_REMARKS);
        }
        Remarks remarks = result.remarks();
        section("Notes", grouped(remarks.notes), MAX_REMARKS);
        section("Checks", checked(remarks.checks), MAX_REMARKS);
        section("Not counted", byText(remarks.leftOut), MAX_REMARKS);
        section(terminal.busy("Counted, but worth a look"), byText(remarks.warnings), MAX_REMARKS);
        section(
                terminal.bad("Open questions"),
                result.decisions().stream()
                        .filter(each -> each.answer().isEmpty())
                        .map(Interview.Decision::question)
                        .filter(question -> !remarks.waiting.containsValue(question))
                        .toList(),
                Integer.MAX_VALUE);
        section(terminal.bad("Missing, since a question is open"), byText(remarks.waiting), Integer.MAX_VALUE);
        section(terminal.bad("Missing, since they can't be read"), byText(remarks.refused), Integer.MAX_VALUE);
        for (Table table : result.tables()) {
            terminal.say("Wrote " + count(table.rows(), "row") + " to " + terminal.strong(shown(table.file()))
                    + sheets(table));
            if (table.rejected() > 0) {
                terminal.say(terminal.busy(
                        "Wrote " + count(table.rejected(), "rejected row") + " to " + shown(table.rejectedFile())));
            }
        }
        result.savedContracts().forEach(file -> terminal.say("Wrote the contract to " + shown(file)));
    }

    /** Files with the same result share a line. The faults of failed checks are among the warnings. */
    private static List<String> checked(Map<String, CheckList> checks) {
        Map<String, List<String>> files = new TreeMap<>();
        checks.forEach((file, list) ->
                files.computeIfAbsent(result(list), any -> new ArrayList<>()).add(file));
        return files.entrySet().stream()
                .map(each -> (each.getValue().size() > MAX_NAMES
                                ? count(each.getValue().size(), "file")
                                : String.join(", ", each.getValue()))
                        + ": " + each.getKey())
                .toList();
    }

    private static String result(CheckList checks) {
        return checks.failures().isEmpty()
                ? checks.withoutFailures()
                        .ifAny()
                        .orElse(CheckList.called(checks.state()))
                        .english()
                : "failed, see below";
    }

    private static String sheets(Table table) {
        long sheets = (table.rows() + RowsWorkbook.MOST_ROWS - 1) / RowsWorkbook.MOST_ROWS;
        return sheets > 1 && AnswerFile.kind(table.file()).equals("xlsx") ? ", on " + sheets + " sheets" : "";
    }

    private String shown(Path file) {
        return Terminal.plain((file.startsWith(caller) ? caller.relativize(file) : file).toString());
    }

    private void printTotals(Table table) {
        DatasetContract contract = table.contract();
        boolean isForm = TotalRules.of(contract).form().isPresent();
        long columns = table.columns().stream()
                .filter(column -> !column.name().startsWith("_"))
                .count();
        terminal.say(terminal.strong(Terminal.plain(contract.title())) + ": " + count(table.rows(), "row") + " and "
                + count(columns, "column") + " from " + count(table.files(), "file"));
        contract.series()
                .ifPresent(series -> terminal.say(
                        isForm ? "The files are a fixed form, so each line has its own total." : relation(series)));
        List<String> senders = isForm ? table.senders() : contract.senders().names();
        if (senders.size() > 1) {
            terminal.say("The totals add up " + count(senders.size(), "sender") + ": "
                    + Terminal.plain(Phrases.first(senders, MAX_REMARKS).english()) + ".");
        }
        TotalRules.of(contract)
                .zoneOfRows()
                .ifPresent(zone -> terminal.say(ZoneNames.beside(zone).english()));
        terminal.say("");
        if (isForm && !table.figures().isEmpty()) {
            table.months().keySet().forEach(month -> printLines(table, month));
            return;
        }
        boolean isDated = table.months().keySet().stream().anyMatch(month -> !month.isEmpty());
        List<String> months = isDated ? List.copyOf(table.months().keySet()) : List.of();
        List<List<String>> cells = new ArrayList<>();
        cells.add(column(
                isDated ? "Month" : "", months.stream().map(month -> month.isEmpty() ? "no date" : month), "Total"));
        cells.add(column(
                "Rows",
                months.stream()
                        .map(month -> number(BigDecimal.valueOf(table.months().getOrDefault(month, 0L)), 0)),
                number(BigDecimal.valueOf(table.rows()), 0)));
        table.figures().stream().limit(MAX_FIGURES).forEach(figure -> cells.add(column(contract, figure, months)));
        printAligned(cells);
        if (table.figures().size() > MAX_FIGURES) {
            terminal.say(terminal.dim("  --json has " + count(table.figures().size() - MAX_FIGURES, "more total")));
        }
        terminal.say("");
    }

    private void printLines(Table table, String month) {
        List<String> lines = TotalRules.of(table.contract())
                .form()
                .orElseThrow()
                .inOrder(table.figures().stream().map(Figure::unit).toList())
                .stream()
                .map(line -> line.get(0))
                .toList();
        List<List<String>> cells = new ArrayList<>();
        cells.add(column(month, lines.stream().map(line -> UntrustedText.line(line, 2 * MAX_TITLE_LENGTH)), ""));
        for (Measure measure : TotalRules.of(table.contract()).measures()) {
            Map<String, String> totals = new HashMap<>();
            for (Figure figure : table.figures()) {
                BigDecimal total = figure.months().get(month);
                if (figure.measure().equals(measure) && total != null) {
                    totals.put(
                            FixedForm.key(figure.unit()),
                            number(total, total.stripTrailingZeros().scale()));
                }
            }
            cells.add(column(
                    UntrustedText.line(table.contract().titleOf(measure.column()), MAX_TITLE_LENGTH),
                    lines.stream().map(line -> totals.getOrDefault(FixedForm.key(line), "–")),
                    ""));
        }
        printAligned(cells);
    }

    private static String relation(SeriesRules series) {
        return switch (series.kind()) {
            case ADDITIONS -> "Each file adds its rows.";
            case OVERLAPPING -> "The files overlap, and the latest version of each row counts.";
            case CUMULATIVE -> "Each file repeats the earlier ones of its period, and replaces them.";
            case SNAPSHOTS -> "Each file shows the state of one day, so a total is that of the last day in its period.";
        };
    }

    private static List<String> column(DatasetContract contract, Figure figure, List<String> months) {
        Measure measure = figure.measure();
        String title = measure.title(UntrustedText.line(contract.titleOf(measure.column()), MAX_TITLE_LENGTH))
                .english();
        boolean isBinary = contract.columns().stream()
                .anyMatch(column ->
                        column.name().equals(measure.column()) && column.type() instanceof ColumnType.Float64);
        int digits = figure.months().values().stream()
                .map(value -> isBinary ? value.stripTrailingZeros() : value)
                .mapToInt(BigDecimal::scale)
                .max()
                .orElse(0);
        return column(
                Terminal.plain(figure.unit().isEmpty() ? title : title + ", " + figure.unit()),
                months.stream()
                        .map(month -> Optional.ofNullable(figure.months().get(month))
                                .map(value -> number(value, digits))
                                .orElse("")),
                figure.total().map(value -> number(value, digits)).orElse(""));
    }

    private static List<String> column(String title, Stream<String> months, String total) {
        return Stream.concat(Stream.concat(Stream.of(title), months), Stream.of(total))
                .toList();
    }

    private static String number(BigDecimal value, int digits) {
        return String.format(Locale.ROOT, "%,." + Math.max(0, digits) + "f", value);
    }

    private void printAligned(List<List<String>> columns) {
        int rows = columns.get(0).size();
        for (int row = 0; row < rows; row++) {
            StringBuilder line = new StringBuilder();
            for (List<String> column : columns) {
                String cell = column.get(row);
                String space = " "
                        .repeat(column.stream().mapToInt(String::length).max().orElse(0) - cell.length());
                line.append(line.isEmpty() ? "  " + cell + space : "   " + space + cell);
            }
            String text = line.toString();
            terminal.say(row == 0 ? terminal.dim(text) : row == rows - 1 ? terminal.strong(text) : text);
        }
    }

    private static List<String> byText(Map<String, String> byFile) {
        Map<String, List<String>> texts = new TreeMap<>();
        byFile.forEach((file, text) -> texts.put(file, List.of(text)));
        return grouped(texts);
    }

    /** Each text once, behind its files. */
    private static List<String> grouped(Map<String, List<String>> byFile) {
        Map<String, List<String>> files = new LinkedHashMap<>();
        byFile.forEach((file, texts) -> texts.forEach(
                text -> files.computeIfAbsent(text, any -> new ArrayList<>()).add(file)));
        return files.entrySet().stream()
                .map(each -> Phrases.first(each.getValue(), MAX_NAMES).english() + ": " + each.getKey())
                .toList();
    }

    private void section(String title, List<String> lines, int limit) {
        if (lines.isEmpty()) {
            return;
        }
        terminal.say(terminal.strong(title));
        lines.stream().limit(limit).forEach(line -> terminal.say("  " + Terminal.plain(line)));
        if (lines.size() > limit) {
            terminal.say(terminal.dim("  and " + (lines.size() - limit) + " more, which --json lists"));
        }
        terminal.say("");
    }
}
