package io.landfall.bot.page.form;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.plan.PlanTable;
import io.landfall.totals.plan.PlanTable.Row;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A preview as its report would write and draw it; the texts are in the report's language. */
public record PreviewView(DatasetContract contract, ReportPlan plan, PlanPreview preview, Texts texts) {
    /** Of the table. */
    public static final int MAX_SHOWN = 200;

    private static final int MAX_POINTS = 400;
    private static final int MAX_PERIODS = 60;

    /** A row of the table, with its class in the style sheet. */
    public record Shown(String kind, String name, List<String> figures) {}

    /** A value of the chart; {@code y} counts from the top in percent. */
    public record Point(String name, double y) {}

    public String groups() {
        return plan.groups().stream()
                .map(group -> texts.said(ReportPlan.titleOf(group, contract)))
                .collect(Collectors.joining(" / "));
    }

    public List<String> figures() {
        return plan.figures().stream()
                .map(figure -> texts.said(figure.title(contract)))
                .toList();
    }

    /** The headers of the columns with numbers. */
    public List<String> headers() {
        return plan.across().isEmpty()
                ? figures()
                : Stream.concat(
                                table().periods().stream().limit(MAX_PERIODS),
                                Stream.of(texts.said(Message.of("figures.all-periods"))))
                        .toList();
    }

    /** How many periods across are not shown. */
    public int hiddenPeriods() {
        return Math.max(0, table().periods().size() - MAX_PERIODS);
    }

    /** What the filter offers. */
    public List<String> choices() {
        return preview.choices().stream().filter(value -> !value.isEmpty()).toList();
    }

    private PlanTable table() {
        return preview.table();
    }

    /** A figure's title, its first lines and its totals. */
    private List<Shown> across(int figure) {
        List<Shown> shown = new ArrayList<>();
        shown.add(new Shown(
                "group", figures().get(figure), Collections.nCopies(headers().size(), "")));
        table().groups().stream().limit(MAX_SHOWN).forEach(group -> shown.add(across("", figure, group)));
        allTotals().forEach(total -> shown.add(across("group", figure, total)));
        return shown;
    }

    private Shown across(String kind, int figure, Row row) {
        return new Shown(
                kind,
                name(row),
                Stream.concat(row.parts().stream().limit(MAX_PERIODS), Stream.of(row))
                        .map(part -> cell(figure, part))
                        .toList());
    }

    /** The first rows. */
    public List<Shown> rows() {
        if (plan.across().isPresent()) {
            return IntStream.range(0, plan.figures().size())
                    .mapToObj(this::across)
                    .flatMap(List::stream)
                    .toList();
        }
        return table().groups().stream()
                .flatMap(group -> Stream.concat(
                        Stream.of(shown(group.parts().isEmpty() ? "" : "group", group)),
                        group.parts().stream().map(line -> shown("line", line))))
                .limit(MAX_SHOWN)
                .toList();
    }

    /** The number of all rows. */
    public int length() {
        return table().groups().stream()
                .mapToInt(group ->
                        plan.across().isPresent() ? 1 : 1 + group.parts().size())
                .sum();
    }

    public List<Shown> totals() {
        return allTotals()
                .filter(any -> plan.across().isEmpty())
                .map(total -> shown("", total))
                .toList();
    }

    private Stream<Row> allTotals() {
        return Stream.concat(table().unitTotals().stream(), table().total().stream());
    }

    private Shown shown(String kind, Row row) {
        return new Shown(
                kind,
                name(row),
                IntStream.range(0, plan.figures().size())
                        .mapToObj(i -> cell(i, row))
                        .toList());
    }

    private String cell(int figure, Row row) {
        DecimalFormat format = new DecimalFormat(
                plan.figures().get(figure).pattern(contract),
                DecimalFormatSymbols.getInstance(Locale.forLanguageTag(plan.language())));
        format.setRoundingMode(RoundingMode.HALF_UP);
        Value value = row.values().get(figure);
        return value.number().map(format::format).orElseGet(() -> Value.inWords(value, plan.language()));
    }

    private static String name(Row row) {
        return UntrustedText.line(row.name(), 200);
    }

    /** None if the plan has no chart. */
    public List<Point> points() {
        DoubleSummaryStatistics range = range();
        return drawn().map(row -> new Point(name(row), y(value(row), range))).toList();
    }

    /** Where columns begin. */
    public double zero() {
        return y(0, range());
    }

    private Stream<Row> drawn() {
        return table().drawn().stream().limit(MAX_POINTS);
    }

    private DoubleSummaryStatistics range() {
        DoubleSummaryStatistics range = drawn().mapToDouble(this::value).summaryStatistics();
        range.accept(0);
        return range;
    }

    private double value(Row row) {
        return row.values().get(plan.leadingFigure()).number().orElseThrow().doubleValue();
    }

    private static double y(double value, DoubleSummaryStatistics range) {
        return range.getMax() > range.getMin()
                ? 100 * (range.getMax() - value) / (range.getMax() - range.getMin())
                : 100;
    }
}
