package io.landfall.report.plan;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the form of a plan: {@code form.yaml}, queries and a Word template. */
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
        this.figures = PlanQueries.figures(plan);
    }

    public FormArchive archive() throws IOException {
        Map<String, byte[]> files = new PlanQueries(plan).files();
        files.put("form.yaml", yaml().getBytes(StandardCharsets.UTF_8));
        files.put(
                "template.docx",
                new PlanTemplate(plan, figures)
                        .write(
                                plain(plan.title()),
                                plan.subtitles(contract).stream()
                                        .map(this::said)
                                        .toList(),
                                Stream.concat(
                                                plan.groups().stream()
                                                        .map(group -> ReportPlan.titleOf(group, contract)),
                                                plan.figures().stream().map(figure -> figure.title(contract)))
                                        .map(this::said)
                                        .toList()));
        return new FormArchive(files);
    }

    private String yaml() {
        List<String> lines = new ArrayList<>(List.of(
                "# docs/reference/reports/own-forms.md explains every key.",
                "title: " + quoted(plain(plan.title())),
                "fileName: " + quoted(plain(plan.title()) + " {{report.from_day}} – {{report.to_day}}"),
                "outbox: fileName",
                "language: " + plan.language()));
        if (ReportPlan.timeOf(contract).isPresent() || TotalRules.of(contract).isSnapshots()) {
            lines.add("columns:\n  time: {type: time}");
        }
        lines.add("formats:\n  number: \"#,##0\"");
        for (int i = 0; i < figures.size(); i++) {
            for (String column :
                    plan.across().isPresent() ? AcrossQueries.columns(figures.get(i)) : List.of(figures.get(i))) {
                lines.add("  " + column + ": " + quoted(plan.figures().get(i).pattern(contract)));
            }
        }
        if (plan.chart() != ReportPlan.Chart.NONE) {
            String drawn = figures.get(plan.leadingFigure());
            String figure = quoted(said(plan.figures().get(plan.leadingFigure()).title(contract)));
            lines.addAll(List.of(
                    "charts:",
                    "  figures:",
                    "    kind: " + plan.chart().name().toLowerCase(Locale.ROOT),
                    "    data: drawn",
                    "    x: name",
                    "    y: " + drawn,
                    "    names: {" + drawn + ": " + figure + "}",
                    "    yTitle: " + figure,
                    "    xTitle: " + quoted(said(axis()))));
        }
        return String.join("\n", lines) + "\n";
    }

    private Message axis() {
        Message group = ReportPlan.titleOf(first, contract);
        if (ReportPlan.TIMES.contains(first)) {
            return group;
        }
        return plan.sorting().isPresent() || first.equals(ReportPlan.LINE)
                ? Message.of("builder.first").with("group", group).with("max", ReportPlan.MAX_DRAWN)
                : Message.of("builder.largest").with("group", group).with("max", ReportPlan.MAX_DRAWN);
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
