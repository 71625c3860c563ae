package io.landfall.report.plan;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the form of a plan: {@code form.yaml}, queries and a Word template. No text of a person becomes part of a query. */
public final class PlanForm {
    private final ReportPlan plan;
    private final DatasetContract contract;
    private final String first;
    private final List<String> figures;

    /** Checks the plan against the contract. */
    public PlanForm(ReportPlan plan, DatasetContract contract) {
        plan.check(contract);
        this.plan = plan;
        this.contract = contract;
        this.first = plan.groups().get(0);
        this.figures = IntStream.rangeClosed(1, plan.figures().size())
                .mapToObj(i -> "figure" + i)
                .toList();
    }

    /** All its files. */
    public FormArchive archive() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        queries().forEach((name, sql) -> files.put(name + ".sql", (sql + "\n").getBytes(StandardCharsets.UTF_8)));
        files.put("form.yaml", yaml().getBytes(StandardCharsets.UTF_8));
        files.put(
                "template.docx",
                new PlanTemplate(plan, figures, !withUnits().isEmpty())
                        .write(
                                plain(plan.title()),
                                Stream.concat(
                                                plan.groups().stream()
                                                        .map(group -> ReportPlan.titleOf(group, contract)),
                                                plan.figures().stream().map(figure -> figure.title(contract)))
                                        .map(this::said)
                                        .toList()));
        return new FormArchive(files);
    }

    private Map<String, String> queries() {
        String values = String.join(", ", figures);
        int depth = plan.groups().size();
        Map<String, String> queries = new TreeMap<>();
        queries.put("grouped", grouped());
        queries.put("total", "SELECT " + values + " FROM grouped WHERE level = " + depth);
        queries.put(
                "groups",
                "SELECT key1, %s AS name, %s\nFROM grouped WHERE level = %s ORDER BY %s"
                        .formatted(name(1), values, depth - 1, plan.order(1)));
        if (depth == 2) {
            queries.put(
                    "lines",
                    "SELECT key1, %s AS name, %s\nFROM grouped WHERE level = 0 ORDER BY %s"
                            .formatted(name(2), values, plan.order(2)));
        }
        if (plan.chart() != ReportPlan.Chart.NONE) {
            queries.put(
                    "drawn",
                    "SELECT name, figure1 FROM groups "
                            + (ReportPlan.TIMES.contains(first)
                                    ? "WHERE key1 IS NOT NULL ORDER BY key1"
                                    : "ORDER BY " + plan.order(1) + " LIMIT " + ReportPlan.MAX_DRAWN));
        }
        if (!withUnits().isEmpty()) {
            queries.put(
                    "mixed",
                    "SELECT remark FROM mixed_units WHERE column_name IN ('" + String.join("', '", withUnits()) + "')");
        }
        return queries;
    }

    /** The columns of figures whose rows give their currency or unit. */
    private List<String> withUnits() {
        return plan.figures().stream()
                .map(ReportPlan.Figure::column)
                .filter(column -> !TotalRules.of(contract).measure(column).per().isEmpty())
                .distinct()
                .toList();
    }

    private String grouped() {
        List<String> keys = List.of("key1", "key2").subList(0, plan.groups().size());
        return "-- All figures in one pass. The level counts the groups that a row adds together.\nSELECT "
                + each(keys, i -> "_" + keys.get(i) + " AS " + keys.get(i), ", ") + ", "
                + each(keys, i -> "grouping(_" + keys.get(i) + ")", " + ") + " AS level,\n       "
                + each(figures, i -> plan.figures().get(i).sql(this::value) + " AS " + figures.get(i), ",\n       ")
                + "\nFROM (SELECT *, " + each(keys, i -> key(plan.groups().get(i)) + " AS _" + keys.get(i), ", ")
                + " FROM rows"
                + (plan.groups().contains(ReportPlan.SENDER) ? " JOIN file_senders USING (_file_id)" : "")
                + ")\nGROUP BY ROLLUP (" + each(keys, i -> "_" + keys.get(i), ", ") + ")";
    }

    private static String each(List<String> names, IntFunction<String> term, String separator) {
        return IntStream.range(0, names.size()).mapToObj(term).collect(Collectors.joining(separator));
    }

    /** Sums of decimals do not depend on the order of the rows. */
    private String value(String column) {
        return contract.columns().get(contract.indexOf(column)).type() instanceof ColumnType.Decimal
                ? "`" + column + "`"
                : "try_cast(`" + column + "` AS DECIMAL(30, 10))";
    }

    private static String key(String group) {
        if (!ReportPlan.TIMES.contains(group)) {
            return "nullif(CAST(`" + group + "` AS STRING), '')";
        }
        return group.equals("_day") ? "CAST(time AS DATE)" : "trunc(CAST(time AS DATE), '" + group.substring(1) + "')";
    }

    /** Spark knows only English names of months. */
    private String name(int number) {
        String group = plan.groups().get(number - 1);
        boolean isRussian = plan.language().equals("ru");
        String name = switch (group) {
            case "_day", "_week" -> isRussian ? "date_format(?, 'dd.MM.yyyy')" : "date_format(?, 'yyyy-MM-dd')";
            case "_month" ->
                Stream.of(Month.values())
                        .map(month ->
                                month.getDisplayName(TextStyle.FULL_STANDALONE, Locale.forLanguageTag(plan.language())))
                        .collect(Collectors.joining("', '", "elt(month(?), '", "') || date_format(?, ' yyyy')"));
            case "_quarter" -> isRussian ? "quarter(?) || ' кв. ' || year(?)" : "'Q' || quarter(?) || ' ' || year(?)";
            case "_year" -> "date_format(?, 'yyyy')";
            default -> "?";
        };
        return "coalesce(" + name.replace("?", "key" + number) + ", '" + said(ReportPlan.nameOfMissing(group)) + "')";
    }

    private String yaml() {
        List<String> lines = new ArrayList<>(List.of(
                "# docs/reports.md explains every key.",
                "title: " + quoted(plain(plan.title())),
                "fileName: " + quoted(plain(plan.title()) + " {{report.from_day}} – {{report.to_day}}"),
                "outbox: fileName",
                "language: " + plan.language()));
        if (ReportPlan.timeOf(contract).isPresent() || TotalRules.of(contract).isSnapshots()) {
            lines.add("columns:\n  time: {type: time}");
        }
        lines.add("formats:\n  number: \"#,##0\"");
        lines.add(each(
                figures,
                i -> "  " + figures.get(i) + ": " + quoted(plan.figures().get(i).pattern(contract)),
                "\n"));
        if (plan.chart() != ReportPlan.Chart.NONE) {
            Message group = ReportPlan.titleOf(first, contract);
            String figure = quoted(said(plan.figures().get(0).title(contract)));
            lines.addAll(List.of(
                    "charts:",
                    "  figures:",
                    "    kind: " + plan.chart().name().toLowerCase(Locale.ROOT),
                    "    data: drawn",
                    "    x: name",
                    "    y: figure1",
                    "    names: {figure1: " + figure + "}",
                    "    yTitle: " + figure,
                    "    xTitle: "
                            + quoted(said(
                                    ReportPlan.TIMES.contains(first)
                                            ? group
                                            : Message.of("builder.largest")
                                                    .with("group", group)
                                                    .with("max", ReportPlan.MAX_DRAWN)))));
        }
        return String.join("\n", lines) + "\n";
    }

    private String said(Message message) {
        return plain(message.in(plan.language()));
    }

    /** A title must not become a mark. */
    private static String plain(String text) {
        return text.replaceAll("\\{(?=\\{)", "{ ");
    }

    /** As a string of JSON, which YAML reads as well. */
    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
