package io.landfall.report.marks;

import io.landfall.contract.message.Message;
import io.landfall.report.template.Placeholder;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.mark.FormMark;
import io.landfall.totals.mark.MarkWord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The marks whose values are the columns of one result: those of a repeated row, or all others. */
record MarkTable(String name, List<WrittenMark> marks) {

    /** The result of the marks that are not repeated; it has one row. */
    static final String ONCE = Placeholder.OF_MARKS;

    /** Sorts marks into their tables. That of {@link #ONCE} is always there. */
    static List<MarkTable> of(List<WrittenMark> marks) {
        Map<Object, String> repeated = new HashMap<>();
        for (WrittenMark mark : marks) {
            if (mark.is(FormMark.Each.class) || isOfEachLimit(mark)) {
                mark.in().row().ifPresent(row -> repeated.putIfAbsent(row, ONCE + repeated.size()));
            }
        }
        Map<String, List<WrittenMark>> tables = new LinkedHashMap<>(Map.of(ONCE, new ArrayList<>()));
        marks.forEach(mark -> tables.computeIfAbsent(
                        mark.in().row().map(repeated::get).orElse(ONCE), any -> new ArrayList<>())
                .add(mark));
        return tables.entrySet().stream()
                .map(table -> new MarkTable(table.getKey(), table.getValue()))
                .toList();
    }

    private static boolean isOfEachLimit(WrittenMark mark) {
        return mark.is(FormMark.EachLimit.class) || mark.query().equals(Optional.of("run_limits"));
    }

    /** Whether it has a row for each limit. */
    boolean isOfLimits() {
        return marks.stream().anyMatch(mark -> mark.is(FormMark.EachLimit.class));
    }

    List<String> groups() {
        return marks.stream()
                .flatMap(mark -> mark.as(FormMark.Each.class))
                .map(FormMark.Each::group)
                .distinct()
                .toList();
    }

    /** A mark that is right by itself, but not where it stands. */
    record Misplaced(Message reason, Optional<MarkWord> better) {}

    /** Beside "at most 30 while idle", the highest value of the whole run would read as what was measured. */
    Optional<Misplaced> check(WrittenMark mark) {
        boolean isChart = mark.is(FormMark.Chart.class);
        if (isChart && mark.in().isEdge()) {
            return misplaced(true, Message.of("own-form.edge-chart"));
        }
        if (mark.is(MarkWord.REMARKS)) {
            return misplaced(mark.in().isEdge() || !name.equals(ONCE), Message.of("own-form.remarks-place"));
        }
        if (name.equals(ONCE)) {
            return misplaced(
                    mark.is(FormMark.Each.class) || mark.is(FormMark.EachLimit.class) || mark.is(MarkWord.ROW_NUMBER),
                    Message.of("own-form.no-row"));
        }
        if (mark.query().isPresent()
                && marks.stream().anyMatch(other -> other.meaning().isPresent())) {
            return Optional.of(new Misplaced(
                    Message.of("own-form.two-rows"),
                    Optional.of(MarkWord.LIMIT_VERDICT)
                            .filter(any -> mark.inner().strip().equals("run_limits.shown"))));
        }
        if (mark.is(FormMark.EachLimit.class)) {
            boolean isNamed = marks.stream()
                    .flatMap(other -> other.as(FormMark.EachLimit.class))
                    .anyMatch(limit -> limit.word() == MarkWord.LIMIT_QUANTITY);
            return Optional.of(new Misplaced(Message.of("own-form.unnamed"), Optional.of(MarkWord.LIMIT_QUANTITY)))
                    .filter(any -> !isNamed);
        }
        boolean isOfRun = mark.is(FormMark.OneLimit.class) || mark.is(MarkWord.VERDICT) || mark.is(MarkWord.REASONS);
        if (marks.stream().anyMatch(MarkTable::isOfEachLimit)) {
            boolean isSame = isChart || isOfRun || mark.is(FormMark.Calculated.class) || mark.is(FormMark.Each.class);
            return Optional.of(new Misplaced(
                            Message.of("own-form.beside-limit"),
                            Optional.of(mark.is(MarkWord.VERDICT) ? MarkWord.LIMIT_VERDICT : MarkWord.LIMIT_MEASURED)))
                    .filter(any -> isSame);
        }
        boolean isOfFile = isOfRun || mark.is(FormMark.Parameter.class) || mark.is(MarkWord.FILE);
        return misplaced(
                isChart || (isOfFile && !groups().contains(FigureTable.FILE)), Message.of("own-form.beside-group"));
    }

    private static Optional<Misplaced> misplaced(boolean isWrong, Message reason) {
        return isWrong ? Optional.of(new Misplaced(reason, Optional.empty())) : Optional.empty();
    }

    /** What takes the place of one of its marks. It has only names of our own. */
    String placeholder(WrittenMark mark) {
        return "{{" + (mark.is(FormMark.Chart.class) ? "chart" : name) + "." + mark.name() + "}}";
    }
}
