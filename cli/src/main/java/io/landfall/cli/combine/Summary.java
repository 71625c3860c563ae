package io.landfall.cli.combine;

import io.landfall.cli.statement.StatementText;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.text.UntrustedText;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.totals.statement.JoinedStatement;
import io.landfall.totals.table.RowWriter;
import io.landfall.totals.table.RowsWorkbook;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The result for people: the totals by period, what was decided, what is missing, and where the rows are. */
final class Summary {
    static final int MAX_NAMES = 3;

    private static final int MAX_FIGURES = 4;

    private static final int MAX_REMARKS = 8;
    private static final int MAX_CELL_LENGTH = 60;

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
        for (Table table : result.tables()) {
            printTotals(table, result.remarks());
            printStatement(table.statement());
            section(terminal.busy("Rejected"), table.rejections(), MAX_REMARKS);
        }
        section(
                terminal.busy("Left out without proof"),
                result.remarks().unproven.warnings(),
                Integer.MAX_VALUE);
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
        section("Checks", checked(remarks.checks), Integer.MAX_VALUE);
        section("Not counted", byText(remarks.leftOut), MAX_REMARKS);
        section(terminal.busy("Counted, but worth a look"), remarks.warnings.inShort(), MAX_REMARKS);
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

    /** A line for each check that failed or did not run; the statement takes the place of the others. The faults are among the warnings. */
    static List<String> checked(Map<String, CheckList> checks) {
        Map<Check.Kind, Map<Check.State, List<String>>> files = new TreeMap<>();
        checks.forEach((file, list) -> list.open()
                .forEach(check -> files.computeIfAbsent(check.kind(), any -> new TreeMap<>())
                        .computeIfAbsent(check.state(), any -> new ArrayList<>())
                        .add(file)));
        return files.entrySet().stream()
                .map(kind -> CheckList.claim(kind.getKey()).english() + ": "
                        + kind.getValue().entrySet().stream()
                                .map(state -> result(state.getKey(), state.getValue()))
                                .collect(Collectors.joining("; ")))
                .toList();
    }

    private static String result(Check.State state, List<String> files) {
        return CheckList.called(state).english() + " for "
                + (files.size() == 1 ? files.get(0) : count(files.size(), "file"));
    }

    private static String sheets(Table table) {
        long sheets = (table.rows() + RowsWorkbook.MOST_ROWS - 1) / RowsWorkbook.MOST_ROWS;
        return sheets > 1 && RowWriter.kind(table.file()).equals("xlsx") ? ", on " + sheets + " sheets" : "";
    }

    private String shown(Path file) {
        return Terminal.plain((file.startsWith(caller) ? caller.relativize(file) : file).toString());
    }

    private void printTotals(Table table, Remarks remarks) {
        TotalRules rules = TotalRules.of(table.contract());
        Sentences sentences = new Sentences(table);
        terminal.say(terminal.strong(Terminal.plain(table.contract().title())) + ": " + sentences.size());
        sentences.relation().ifPresent(terminal::say);
        sentences.senders().map(Terminal::plain).ifPresent(terminal::say);
        sentences.withoutTotal().ifPresent(terminal::say);
        sentences.candidates().forEach(line -> terminal.say(Terminal.plain(line)));
        rules.zoneOfRows().ifPresent(zone -> terminal.say(ZoneNames.beside(zone).english()));
        terminal.say("");
        PeriodTotals.of(table, MAX_FIGURES).forEach(this::printAligned);
        if (rules.form().isEmpty() && table.figures().size() > MAX_FIGURES) {
            terminal.say(terminal.dim("  --json has " + count(table.figures().size() - MAX_FIGURES, "more total")));
        }
        table.overPeriods()
                .forEach(remark -> terminal.say(
                        "  " + terminal.busy(Terminal.plain(remark.text().english()))));
        List<String> missing = sentences.missing(remarks);
        missing.forEach(text -> terminal.say("  " + terminal.bad(Terminal.plain(text))));
        if (rules.form().isEmpty() || !missing.isEmpty() || !table.overPeriods().isEmpty()) {
            terminal.say("");
        }
    }

    private void printStatement(JoinedStatement statement) {
        terminal.say(terminal.strong("Statement"));
        StatementText.lines(statement.shown()).stream().skip(1).forEach(line -> terminal.say(Terminal.plain(line)));
        if (!statement.reconciles()) {
            terminal.say(
                    "  " + terminal.bad(Terminal.plain(statement.difference().english())));
        }
        statement.notes().forEach(note -> terminal.say("  " + Terminal.plain(note.english())));
        terminal.say("");
    }

    /** A cell of {@link PeriodTotals} on one line. */
    static String text(Object cell) {
        return cell instanceof BigDecimal number
                ? String.format(Locale.ROOT, "%,." + Math.max(0, number.scale()) + "f", number)
                : UntrustedText.line(cell.toString(), MAX_CELL_LENGTH);
    }

    private void printAligned(PeriodTotals grid) {
        if (!grid.section().isEmpty()) {
            terminal.say("  " + terminal.strong(Terminal.plain(grid.section())));
        }
        List<List<String>> columns = grid.columns().stream()
                .map(column -> column.stream().map(Summary::text).toList())
                .toList();
        for (int row = 0; row < grid.height(); row++) {
            StringBuilder line = new StringBuilder();
            for (List<String> column : columns) {
                String cell = column.get(row);
                String space = " "
                        .repeat(column.stream().mapToInt(String::length).max().orElse(0) - cell.length());
                line.append(line.isEmpty() ? "  " + cell + space : "   " + space + cell);
            }
            String text = line.toString().stripTrailing();
            terminal.say(row == 0 ? terminal.dim(text) : row == grid.height() - 1 ? terminal.strong(text) : text);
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
