package io.landfall.bot.page.formula;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.internal.formula.TwoReadings;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.json.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A preview as the page shows it: a sentence, a chart and a table, or a mistake. */
public final class ShownPreview {
    private static final int MAX_LINES = 100;

    private final FormulaPreview preview;
    private final String subject;
    private final ItemForm form;
    private final Texts texts;
    private final DatasetContract contract;

    private record Curve(String title, int panel, List<FormulaPreview.Point> points) {}

    ShownPreview(FormulaPreview preview, String subject, ItemForm form, DatasetContract contract) {
        this.contract = contract;
        this.preview = preview;
        this.subject = subject;
        this.form = form;
        this.texts = form.texts();
    }

    public Optional<FormulaPreview.Result> result() {
        return preview.result();
    }

    /** What formula-preview.js reads. */
    public String json() {
        Map<String, Object> shown = new LinkedHashMap<>();
        if (!preview.file().isEmpty()) {
            shown.put("parameters", preview.parameters());
        }
        shown.put(
                "summary",
                preview.mistake()
                        .map(mistake ->
                                texts.get(mistake.formula().isEmpty() ? "formulas.failed" : "formulas.mistaken"))
                        .orElseGet(this::summaryWithHints));
        preview.mistake()
                .ifPresent(mistake -> shown.put(
                        "mistake",
                        Map.of(
                                "formula",
                                mistake.formula(),
                                "offset",
                                mistake.offset(),
                                "length",
                                mistake.length(),
                                "message",
                                texts.said(mistake.message()),
                                "readings",
                                TwoReadings.of(mistake.formula())
                                        .map(both -> List.of(both.decimal(), both.separated()))
                                        .orElse(List.of()),
                                "isOwn",
                                mistake.subject().equals(subject))));
        result().ifPresent(result -> shown.put("type", result.type()));
        result().filter(this::hasChart).ifPresent(result -> shown.put("drawing", drawing(result)));
        return Json.text(shown);
    }

    /** Whether there is a curve worth drawing. The rows of a table are not in the order of time. */
    public boolean hasChart(FormulaPreview.Result result) {
        return !curves(result).isEmpty()
                && (Recording.of(contract).isPresent() || !form.text("column").isEmpty())
                && form.kind() != ItemKind.RULE;
    }

    /** A line of headers, and then the first phases, exceedances or rows. */
    public List<List<String>> table(FormulaPreview.Result result) {
        if (form.kind() == ItemKind.PHASES) {
            return table(
                    headers("field.phase", "start", "end"),
                    result.phases().stream()
                            .map(phase -> Stream.concat(Stream.of(phase.name()), numbers(phase.from(), phase.to()))));
        }
        if (form.kind() == ItemKind.LIMIT) {
            return table(
                    headers("start", "end", "peak", "peak-at"),
                    result.exceedances().stream()
                            .map(each -> numbers(each.from(), each.to(), each.peak(), each.peakAt())));
        }
        long affected = result.counts().changed() + result.counts().broken();
        return table(
                Stream.concat(
                        headers("row"),
                        form.kind() == ItemKind.SPIKES ? headers("before", "after") : result.headers().stream()),
                result.rows().stream()
                        .limit(affected > 0 ? affected : MAX_LINES)
                        .map(row -> Stream.concat(
                                Stream.of(Long.toString(row.number())),
                                row.values().stream().map(this::cell))));
    }

    private static List<List<String>> table(Stream<String> headers, Stream<Stream<String>> lines) {
        return Stream.concat(Stream.of(headers), lines.limit(MAX_LINES))
                .map(Stream::toList)
                .toList();
    }

    private Stream<String> headers(String... keys) {
        return Stream.of(keys).map(key -> texts.get("formulas." + key));
    }

    private Stream<String> numbers(double... values) {
        return Arrays.stream(values)
                .mapToObj(value -> Double.isFinite(value)
                        ? cell(BigDecimal.valueOf(value).stripTrailingZeros().toPlainString())
                        : Double.toString(value));
    }

    private String cell(String value) {
        return value.matches("true|false") ? texts.get("formulas." + value) : texts.rounded(value, false);
    }

    private String summaryWithHints() {
        List<String> sentences = new ArrayList<>();
        sentences.add(result().map(this::summary).orElseGet(() -> texts.get("formulas.no-file")));
        if (form.kind() != ItemKind.LIMIT) { // the formula of a limit is a figure
            sentences.addAll(new FigureHints(contract, texts).on(form.formulas()));
        }
        return String.join(" ", sentences);
    }

    private String summary(FormulaPreview.Result result) {
        FormulaPreview.Counts counts = result.counts();
        String found = switch (form.kind()) {
            case FORMULA ->
                texts.get(
                        "formulas.gives.formula",
                        texts.said(EditWords.choice(form.text("type").isEmpty() ? result.type() : form.text("type"))),
                        counts.empty());
            case SPIKES -> texts.get("formulas.gives.spikes", counts.changed());
            case PHASES -> texts.get("formulas.gives.phases", result.phases().size(), counts.empty());
            case RULE -> texts.get("formulas.gives.rule", counts.broken(), counts.empty());
            case BOUNDS -> texts.get("formulas.gives.bounds", counts.broken());
            case LIMIT -> ofLimit(result);
            case TIME, CHANNELS, FIGURE, PARAMETER ->
                throw new IllegalStateException(form.kind() + " has no preview of rows");
        };
        return (texts.get("formulas.gives.file", preview.file(), counts.rows()) + " " + found).strip();
    }

    private String ofLimit(FormulaPreview.Result result) {
        if (result.counts().empty() == result.counts().rows() || lacksPhase(result)) {
            return texts.get("formulas.gives.no-readings");
        }
        if (!form.limitsFigure()) {
            return texts.get("formulas.gives.limit", result.exceedances().size());
        }
        String value = cell(result.rows().get(0).values().get(0));
        return texts.get(
                result.counts().broken() > 0 ? "formulas.gives.figure-beyond" : "formulas.gives.figure-within", value);
    }

    private boolean lacksPhase(FormulaPreview.Result result) {
        String phase = form.text("phase");
        return !phase.isEmpty()
                && result.exceedances().isEmpty()
                && result.phases().stream().noneMatch(span -> span.name().equals(phase));
    }

    /** Mended readings are drawn over the old ones. A formula's input has another scale, and so a panel of its own. */
    private List<Curve> curves(FormulaPreview.Result result) {
        if (form.kind() == ItemKind.SPIKES && !result.after().isEmpty()) {
            return List.of(
                    new Curve(texts.get("formulas.before"), 0, result.before()),
                    new Curve(texts.get("formulas.after"), 0, result.after()));
        }
        if (hasTwoPanels(result)) {
            return List.of(new Curve("", 0, result.before()), new Curve("", 1, result.after()));
        }
        return Stream.of(result.after(), result.before())
                .filter(points -> !points.isEmpty())
                .limit(1)
                .map(points -> new Curve("", 0, points))
                .toList();
    }

    private boolean hasTwoPanels(FormulaPreview.Result result) {
        return form.kind() == ItemKind.FORMULA
                && !result.before().isEmpty()
                && !result.after().isEmpty();
    }

    private Map<String, Object> drawing(FormulaPreview.Result result) {
        List<Map<String, Object>> panels = new ArrayList<>();
        if (hasTwoPanels(result) || result.after().isEmpty()) {
            panels.add(panel(firstNumber(result), result));
        }
        if (!result.after().isEmpty()) {
            panels.add(panel(result.headers().get(result.headers().size() - 1), result));
        }
        return Map.of("curves", curves(result), "panels", panels, "phases", result.phases());
    }

    private String firstNumber(FormulaPreview.Result result) {
        return result.headers().stream()
                .filter(header -> contract.formulaNames()
                        .only(header)
                        .filter(name -> Recording.isNumber(contract.columns().get(contract.indexOf(name))))
                        .isPresent())
                .findFirst()
                .orElse(texts.get("formulas.before"));
    }

    private Map<String, Object> panel(String title, FormulaPreview.Result result) {
        Stream<? extends Number> bounds = form.kind() == ItemKind.LIMIT
                ? result.bounds().stream()
                : Stream.of("atLeast", "atMost").flatMap(name -> form.number(name).stream());
        List<Map<String, Object>> limits = bounds.map(
                        value -> Map.<String, Object>of("value", value, "phase", form.text("phase")))
                .toList();
        return Map.of("title", title, "limits", limits, "exceedances", result.exceedances());
    }
}
