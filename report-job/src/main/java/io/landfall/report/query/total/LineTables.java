package io.landfall.report.query.total;

import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.PeriodMeans;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.message.Message;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportSource;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** The rows of the table {@code form_lines}: each line of a fixed form for each number, of all senders and then of each one. */
final class LineTables {
    static final String COLUMNS =
            "part_no INT, figure STRING, sender STRING, digits INT, name STRING, total DECIMAL(38,12), previous DECIMAL(38,12), change DECIMAL(38,6)";

    private final ReportSource source;
    private final SummedRows rows;
    private final SumTables sums;
    private final List<Row> table = new ArrayList<>();
    private final FormFormulas formulas;

    /** By column, and by the key of their line. */
    private final Map<String, Map<String, List<Cell>>> numbers = new LinkedHashMap<>();

    /** The dates of the forms, by whether they are before the period. */
    private final Map<Boolean, Set<LocalDate>> days = new HashMap<>();

    private int parts;

    private record Cell(String sender, boolean isBefore, boolean isCompared, String line, LocalDate day, Total total) {}

    private LineTables(ReportSource source, SummedRows rows, SumTables sums) {
        this.source = source;
        this.rows = rows;
        this.sums = sums;
        this.formulas = FormFormulas.of(source.rules().contract());
    }

    /** Empty unless the dataset is a form. Senders have parts for the first number only. */
    static List<Row> of(ReportSource source, SummedRows rows, SumTables sums) {
        LineTables lines = new LineTables(source, rows, sums);
        source.rules().measures().stream()
                .filter(measure -> source.rules().form().isPresent()
                        && rows.stored(measure.column()).isPresent())
                .forEach(measure -> lines.numbers.put(measure.column(), lines.cells(measure)));
        lines.numbers.keySet().forEach(column -> lines.add(column, ""));
        lines.formulas.columns().stream()
                .filter(column -> source.rules().measure(column).summary() == Measure.Summary.NONE)
                .forEach(ratio -> lines.add(ratio, ""));
        lines.numbers.keySet().stream().limit(1).forEach(lines::addSenders);
        return lines.table;
    }

    private Map<String, List<Cell>> cells(Measure measure) {
        return rows.lines(measure).stream()
                .map(row -> {
                    SummedRows.Cell file = rows.cell(row, Sums.NONE);
                    String sender = file.sender();
                    String line = row.keys().get(2);
                    Total.Part part = row.parts().get(0).sum();
                    return new Cell(
                            sender.isEmpty() ? Message.of("totals.empty").in(source.language()) : sender,
                            rows.isBefore(file),
                            !sums.uncompared().contains(sender),
                            line,
                            file.day().orElse(LocalDate.MIN),
                            source.rules().total(measure, line, sender, part));
                })
                .collect(Collectors.groupingBy(cell -> FixedForm.key(cell.line())));
    }

    private void addSenders(String column) {
        List<String> senders = cellsOf(column, any -> true)
                .map(Cell::sender)
                .distinct()
                .sorted()
                .toList();
        if (senders.size() > 1) {
            senders.forEach(sender -> add(column, sender));
        }
    }

    /** Those of a measure, or of the measures that a ratio is calculated from. */
    private Stream<Cell> cellsOf(String column, Predicate<Cell> wanted) {
        return (numbers.containsKey(column) ? List.of(column) : formulas.inputs(column))
                .stream()
                        .flatMap(input -> numbers.getOrDefault(input, Map.of()).values().stream())
                        .flatMap(List::stream)
                        .filter(wanted);
    }

    private void add(String column, String sender) {
        parts++;
        Measure measure = source.rules().measure(column);
        Predicate<Cell> own = cell -> sender.isEmpty() || cell.sender().equals(sender);
        Predicate<Cell> compared = own.and(Cell::isCompared);
        String figure = numbers.containsKey(column)
                ? measure.title(new Labels(source)
                                .of(rows.stored(column).orElseThrow())
                                .whole())
                        .in(source.language())
                : formulas.title(column);
        int digits = numbers.containsKey(column)
                ? sums.digits(measure, cellsOf(column, own).flatMap(cell -> cell.total().value().stream()))
                : 1;
        for (List<String> spellings : source.rules()
                .form()
                .orElseThrow()
                .inOrder(cellsOf(column, own).map(Cell::line).distinct().toList())) {
            String line = spellings.get(0);
            boolean takesSums = PeriodMeans.takesSums(formulas, line, column);
            Optional<BigDecimal> total = formulas.shown(line, column, totals(own, false, takesSums));
            table.add(RowFactory.create(
                    parts,
                    figure,
                    sender.isEmpty() ? null : sender,
                    total.filter(value -> formulas.calculates(line, column)
                                    || (source.rules().averages(measure, line)
                                            && value.stripTrailingZeros().scale() > digits))
                            .map(BigDecimal::scale)
                            .orElse(digits),
                    line,
                    total.orElse(null),
                    formulas.shown(line, column, totals(own, true, takesSums)).orElse(null),
                    SumTables.change(
                            formulas.total(line, column, totals(compared, false, takesSums)),
                            formulas.total(line, column, totals(compared, true, takesSums)))));
        }
    }

    private BiFunction<String, String, Optional<BigDecimal>> totals(
            Predicate<Cell> wanted, boolean isBefore, boolean takesSums) {
        return (line, column) ->
                numbers.getOrDefault(column, Map.of()).getOrDefault(FixedForm.key(line), List.of()).stream()
                        .filter(wanted.and(cell -> cell.isBefore() == isBefore))
                        .map(Cell::total)
                        .reduce(Total::plus)
                        .map(total -> takesSums ? total.undivided() : total.plus(periods(line, column, isBefore)))
                        .flatMap(Total::value);
    }

    /** Those of all senders and lines, if a line takes the mean over them. */
    private Total periods(String line, String column, boolean isBefore) {
        return days
                .computeIfAbsent(
                        isBefore,
                        any -> numbers.keySet().stream()
                                .flatMap(number -> cellsOf(number, cell -> cell.isBefore() == isBefore))
                                .map(Cell::day)
                                .collect(Collectors.toSet()))
                .stream()
                .map(day -> source.rules().periodFor(source.rules().measure(column), line, day))
                .reduce(Total.NONE, Total::plus);
    }
}
