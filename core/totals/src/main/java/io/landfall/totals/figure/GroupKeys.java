package io.landfall.totals.figure;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which line, sender, unit or text a cell of any dataset belongs to, in the words of the figure's own dataset. */
final class GroupKeys {
    /** The group of the lines of the form that a cell itself is from. */
    static final String OWN_LINE = "_own_line";

    private static final Predicate<String> IS_CODE =
            Pattern.compile("\\d[\\d.]*").asMatchPredicate();

    private final DatasetContract own;
    private final TotalRules read;
    private final List<Cell> cells;
    private final Map<String, List<String>> columns = new HashMap<>();
    private final Map<List<String>, Map<String, String>> units = new HashMap<>();
    private final Map<String, String> lines = new HashMap<>();

    GroupKeys(DatasetContract own, TotalRules read, List<Cell> cells) {
        this.own = own;
        this.read = read;
        this.cells = cells;
    }

    boolean isOwn() {
        return read.contract().dataset().equals(own.dataset());
    }

    List<String> columns(String group) {
        return columns.computeIfAbsent(group, any -> switch (group) {
            case OWN_LINE, FigureTable.LINE -> read.form().map(FixedForm::by).orElseGet(() -> alike(ownLine()));
            case FigureTable.SENDER ->
                hasSenders()
                        ? List.of()
                        : read.contract().columns().stream()
                                .filter(column -> column.type() instanceof ColumnType.Text)
                                .map(Column::name)
                                .toList();
            default -> group.startsWith("_") ? List.of() : alike(List.of(group));
        });
    }

    private List<String> ownLine() {
        return own.overview().summaries().form().map(FixedForm::by).orElse(List.of());
    }

    private List<String> alike(List<String> names) {
        return isOwn()
                ? names
                : names.stream()
                        .flatMap(name -> read.contract().formulaNames().only(own.titleOf(name)).stream())
                        .toList();
    }

    /** By a present or former name, in any case. */
    static Optional<Sender> senderCalled(DatasetContract contract, String name) {
        return contract.senders().all().stream()
                .filter(sender -> sender.allNames().stream().anyMatch(name.strip()::equalsIgnoreCase))
                .findFirst();
    }

    private boolean hasSenders() {
        return isOwn()
                || read.contract().senders().names().stream()
                        .anyMatch(name -> senderCalled(own, name).isPresent());
    }

    boolean knows(String group) {
        return group.equals(FigureTable.SENDER)
                ? hasSenders() || cells.stream().anyMatch(cell -> !sender(cell).isEmpty())
                : isOwn() || !columns(group).isEmpty();
    }

    boolean isOfLines(String group) {
        return group.equals(FigureTable.LINE)
                || group.equals(OWN_LINE)
                || ownLine().contains(group);
    }

    /** Empty if it is unknown. */
    String of(Cell cell, String group) {
        return switch (group) {
            case FigureTable.FILE -> cell.file().key();
            case FigureTable.SENDER -> sender(cell);
            case OWN_LINE -> unit(cell, columns(group));
            case FigureTable.LINE ->
                isOwn() ? of(cell, OWN_LINE) : lines.computeIfAbsent(cell.text(columns(group)), this::line);
            default -> cell.text(columns(group));
        };
    }

    /** A dataset that the senders do not send themselves may name them in any column. */
    private String sender(Cell cell) {
        if (hasSenders()) {
            String name = cell.file().sender();
            return isOwn() ? name : senderCalled(own, name).map(Sender::name).orElse(name);
        }
        return columns(FigureTable.SENDER).stream()
                .flatMap(column -> senderCalled(own, cell.text(List.of(column))).stream())
                .map(Sender::name)
                .findFirst()
                .orElse("");
    }

    /** If both have codes, labels do not count: "other" may be revenue in one form and costs in the other. */
    private String line(String written) {
        return own.overview()
                .summaries()
                .form()
                .flatMap(form -> {
                    boolean byCode = parts(written).anyMatch(IS_CODE)
                            && form.lines().stream().flatMap(GroupKeys::parts).anyMatch(IS_CODE);
                    String name = parts(written)
                            .filter(part -> IS_CODE.test(part) == byCode)
                            .collect(Collectors.joining(Measure.UNIT_SEPARATOR));
                    return form.line(written).or(() -> form.line(name));
                })
                .orElse("");
    }

    private static Stream<String> parts(String line) {
        return Stream.of(line.split(Measure.UNIT_SEPARATOR, -1));
    }

    /** One name for all spellings of a cell's unit or line. */
    String unit(Cell cell, List<String> per) {
        return per.isEmpty() ? "" : units(per).getOrDefault(cell.text(per), cell.text(per));
    }

    /** The names by their spellings. */
    Map<String, String> units(List<String> per) {
        return units.computeIfAbsent(per, any -> {
            Map<String, String> names = new HashMap<>();
            joined(cells.stream().map(cell -> cell.text(per)).distinct().toList())
                    .forEach(unit -> unit.forEach(spelling -> names.put(spelling, unit.get(0))));
            return names;
        });
    }

    /** The spellings of each unit. The lines of a form may have more spellings than a total may have units. */
    private List<List<String>> joined(List<String> spellings) {
        return read.form()
                .map(form -> form.inOrder(spellings))
                .orElseGet(() ->
                        read
                                .units(spellings.stream()
                                        .map(each -> Map.entry(each, BigDecimal.ZERO))
                                        .toList())
                                .parts()
                                .stream()
                                .map(UnitTotals.Part::spellings)
                                .toList());
    }
}
