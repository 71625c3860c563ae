package io.landfall.cli.combine;

import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import io.landfall.history.comparison.MonthTotals;
import io.landfall.rows.export.CountingFile;
import io.landfall.totals.statement.JoinedStatement;
import io.landfall.totals.statement.ShownStatement;
import io.landfall.totals.table.RowsWorkbook.Line;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last sheet of a workbook: what was understood, the totals by period, what is missing, the statement, and each file. */
final class TotalsSheet {
    private final Table table;
    private final Remarks remarks;
    private final List<Table> tables;
    private final List<Measure> sums;
    private final List<Line> lines = new ArrayList<>();
    private final Set<String> listed = new HashSet<>();

    /** The notes are about the cells of the rows. */
    TotalsSheet(Table table, Result result, List<String> notes) {
        TotalRules rules = TotalRules.of(table.contract());
        this.table = table;
        this.tables = result.tables();
        this.remarks = result.remarks();
        this.sums = rules.measures().stream()
                .filter(measure -> rules.form().isEmpty() && measure.summary() == Measure.Summary.SUM)
                .toList();
        Sentences sentences = new Sentences(table);
        add(Line.Style.BOLD, table.contract().title() + ": " + sentences.size());
        sentences.understood().forEach(sentence -> add(Line.Style.PLAIN, sentence));
        sentences.withoutTotal().ifPresent(sentence -> add(Line.Style.PLAIN, sentence));
        rules.zoneOfRows()
                .ifPresent(zone -> add(Line.Style.PLAIN, ZoneNames.beside(zone).english()));
        PeriodTotals.of(table, Integer.MAX_VALUE).forEach(this::add);
        table.overPeriods()
                .forEach(remark -> add(Line.Style.WARNING, remark.text().english()));
        addCandidates();
        sentences.missing(remarks).forEach(missing -> add(Line.Style.WARNING, missing));
        remarks.unproven
                .warnings(file -> !table.otherFiles().contains(file))
                .forEach(warning -> add(Line.Style.WARNING, warning));
        notes.forEach(note -> add(Line.Style.WARNING, note));
        if (result.hasOpenQuestions()) {
            add(Line.Style.WARNING, "The result is not final, since a question is open.");
        }
        add(table.statement());
        table.rejections().forEach(reason -> add(Line.Style.WARNING, "Rejected: " + reason));
        add(Line.Style.PLAIN, "");
        List<Object> header = new ArrayList<>(List.of("File", "Rows"));
        sums.forEach(measure -> header.add(table.contract().titleOf(measure.column())));
        header.addAll(List.of("Rejected rows", "State", "Details"));
        lines.add(new Line(Line.Style.HEADER, header));
    }

    private void add(Line.Style style, String text) {
        lines.add(new Line(style, List.of(text)));
    }

    private void add(PeriodTotals grid) {
        add(Line.Style.PLAIN, "");
        if (!grid.section().isEmpty()) {
            add(Line.Style.BOLD, grid.section());
        }
        lines.add(new Line(Line.Style.HEADER, grid.line(0)));
        for (int i = 1; i < grid.height(); i++) {
            lines.add(new Line(i == grid.height() - 1 ? Line.Style.BOLD : Line.Style.PLAIN, grid.line(i)));
        }
    }

    private void addCandidates() {
        if (!table.candidates().isEmpty()) {
            add(Line.Style.PLAIN, "");
            add(Line.Style.PLAIN, Sentences.CANDIDATES);
            lines.add(new Line(Line.Style.HEADER, List.of("Column", "Sum")));
            table.candidates()
                    .forEach(figure -> lines.add(
                            new Line(Line.Style.PLAIN, PeriodTotals.column(table.contract(), figure, List.of()))));
        }
    }

    private void add(JoinedStatement statement) {
        ShownStatement shown = statement.shown();
        List<Object> header = new ArrayList<>(List.of("Statement", "Lines"));
        header.addAll(shown.statement().columns());
        add(Line.Style.PLAIN, "");
        lines.add(new Line(Line.Style.HEADER, header));
        shown.balance().forEach(line -> add(line, shown));
        shown.others().forEach(line -> add(line, shown));
        statement.difference().ifAny().ifPresent(text -> add(Line.Style.WARNING, text.english()));
        statement.notes().forEach(note -> add(Line.Style.PLAIN, note.english()));
        if (LeftOutSheet.isNeeded(statement)) {
            add(Line.Style.PLAIN, "The sheet \"" + LeftOutSheet.TITLE + "\" lists what does not count.");
        }
    }

    /** Lines that are deducted are negative, so that each column adds up. */
    private void add(ShownStatement.Line line, ShownStatement shown) {
        long count =
                line.item().map(Statement.Item::lines).orElse(shown.statement().linesInFile());
        List<Object> cells = new ArrayList<>(
                List.of(line.label().english(), BigDecimal.valueOf(line.isDeducted() ? -count : count)));
        cells.addAll(line.amounts());
        boolean isLost = line.is(Statement.Kind.UNPROVEN) || line.is(Statement.Kind.REJECTED);
        lines.add(new Line(
                isLost ? Line.Style.WARNING : line.is(Statement.Kind.COUNTED) ? Line.Style.BOLD : Line.Style.PLAIN,
                cells));
    }

    /** Adds a file with the totals of its rows that count. */
    void add(CountingFile file, MonthTotals totals) {
        String name = file.version().name();
        CheckList checks = remarks.checks.getOrDefault(name, new CheckList(List.of()));
        String unproven = remarks.unproven.about(name).english();
        boolean isAmber = remarks.warnings.has(name) || !unproven.isEmpty();
        List<Object> cells = new ArrayList<>(List.of(
                name,
                BigDecimal.valueOf(totals.rows().values().stream()
                        .mapToLong(Long::longValue)
                        .sum())));
        sums.forEach(measure -> cells.add(sum(measure, totals)));
        long rejected = file.entry().rows().quarantined();
        cells.add(BigDecimal.valueOf(rejected));
        cells.add(
                isAmber && checks.failures().isEmpty()
                        ? "Worth a look"
                        : checks.title().english());
        cells.add(Stream.of(
                        remarks.warnings.about(name),
                        unproven,
                        rejected > 0
                                ? "its rejected rows are in "
                                        + table.rejectedFile().getFileName()
                                : "",
                        remarks.leftOut.getOrDefault(name, ""),
                        checks.claims(Check.State.NOT_CHECKED).english())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; ")));
        lines.add(new Line(isAmber || rejected > 0 ? Line.Style.WARNING : Line.Style.PLAIN, cells));
        listed.add(name);
    }

    /** A text with each unit, if the table has several. */
    private Object sum(Measure measure, MonthTotals totals) {
        Map<String, Total> units = new TreeMap<>();
        totals.totals().forEach((key, total) -> {
            if (key.column().equals(measure.column())) {
                units.merge(key.unit(), total, Total::plus);
            }
        });
        return table.hasOneUnit(measure)
                ? value(units.values().stream().reduce(Total.NONE, Total::plus))
                : units.entrySet().stream()
                        .map(unit -> Summary.text(value(unit.getValue())) + " " + unit.getKey())
                        .collect(Collectors.joining("; "));
    }

    private static BigDecimal value(Total total) {
        return total.value().orElse(BigDecimal.ZERO);
    }

    /** Ends the list with the files that don't count here, and adds the checks that did not pass. */
    List<Line> finish() {
        addUncounted(remarks.waiting, "Missing: a question is open", Line.Style.WARNING);
        addUncounted(remarks.refused, "Missing: can't be read", Line.Style.WARNING);
        addUncounted(remarks.leftOut, "Not counted", Line.Style.PLAIN);
        for (String name : table.otherFiles().stream().sorted().toList()) {
            tables.stream()
                    .filter(other -> !other.otherFiles().contains(name))
                    .forEach(other -> addUncounted(
                            name, "In another table", "see " + other.file().getFileName(), Line.Style.WARNING));
        }
        List<String> checks = Summary.checked(table.own(remarks.checks));
        if (!checks.isEmpty()) {
            add(Line.Style.PLAIN, "");
            add(Line.Style.BOLD, "Checks");
            checks.forEach(check -> add(Line.Style.PLAIN, check));
        }
        return lines;
    }

    private void addUncounted(Map<String, String> reasons, String state, Line.Style style) {
        table.own(reasons).forEach((name, why) -> addUncounted(name, state, why, style));
    }

    private void addUncounted(String name, String state, String why, Line.Style style) {
        if (listed.add(name)) {
            List<Object> cells = new ArrayList<>(List.of(name));
            cells.addAll(Collections.nCopies(sums.size() + 2, ""));
            cells.addAll(List.of(state, why));
            lines.add(new Line(style, cells));
        }
    }
}
