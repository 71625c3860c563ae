package io.landfall.bot.page.formula;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.ParameterRule;
import io.landfall.contract.internal.formula.TwoReadings;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.drafting.value.CleanNames;
import io.landfall.totals.figure.Figure;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns a small form into edits of the contract. */
final class ItemEdits {
    private final ItemForm form;
    private final Attributes values;
    private final DatasetContract contract;
    private final List<Edit> edits = new ArrayList<>();
    private String subject = "";

    /**
     * What a form changes.
     *
     * @param subject the argument {@code preview} that shows the item; empty if it has no preview
     */
    record Step(List<Edit> edits, String subject) {}

    private ItemEdits(ItemForm form, Attributes values) {
        this.form = form;
        this.values = values;
        this.contract = values.contract();
    }

    /** Adds, changes or removes the form's item; {@code others} are the datasets that its author may see. */
    static Step of(ItemForm form, Attributes values, List<DatasetContract> others) {
        form.ambiguous().flatMap(TwoReadings::of).ifPresent(readings -> {
            throw new InvalidEditException(readings.warning());
        });
        ItemEdits item = new ItemEdits(form, values);
        switch (form.kind()) {
            case TIME -> item.time();
            case FORMULA -> item.formula();
            case FIGURE -> item.edits.addAll(FigureEdits.of(form, values, others));
            case SPIKES -> item.spikes();
            case PHASES -> item.phases();
            case RULE -> item.subject = "rule:" + item.inList(Attribute.RULES, form.key(), item::rule);
            case LIMIT ->
                item.subject = "limit:"
                        + item.inList(
                                Attribute.LIMITS, form.key(), form.limitsFigure() ? item::figureLimit : item::limit);
            case BOUNDS -> item.bounds();
            case PARAMETER -> item.inList(Attribute.PARAMETERS, form.key(), item::parameter);
            case CHANNELS -> item.channels();
        }
        return new Step(item.edits, item.subject);
    }

    /** The same for a preview. Bounds are tried as a rule on the readings before mending, so that their rows are listed. */
    static Step tried(ItemForm form, Attributes values) {
        if (form.kind() != ItemKind.BOUNDS) {
            return of(form, values, List.of());
        }
        ItemEdits item = new ItemEdits(form, values);
        String column = form.required("column");
        String name = FormulaText.bracketed(values.contract().formulaNames().spelling(column));
        String formula = item.range().entrySet().stream()
                .map(bound -> name + (bound.getKey().equals("atLeast") ? " >= " : " <= ") + bound.getValue())
                .collect(Collectors.joining(" AND "));
        Stream.of(Attribute.MINIMUM, Attribute.MAXIMUM, Attribute.SPIKES).forEach(each -> item.set(column, each, ""));
        int number = item.inList(Attribute.RULES, "", () -> Map.of("formula", formula));
        return new Step(item.edits, "rule:" + number);
    }

    private void set(String column, Attribute attribute, Object value) {
        edits.add(Edit.of(column, attribute, value));
    }

    private void time() {
        if (form.text("recording").isEmpty()) {
            set("", Attribute.RECORDING, "");
        } else if (form.text("time").isEmpty()) {
            set("", Attribute.RECORDING, Map.of("rate", form.positive("rate").toPlainString()));
        } else {
            set(
                    "",
                    Attribute.RECORDING,
                    Map.of("time", form.text("time"), "date", form.text("date"), "unit", form.text("unit")));
        }
    }

    private void formula() {
        computedColumn();
        if (form.removes()) {
            return;
        }
        String before = values.of(subject, Attribute.TYPE).text();
        String type = Stream.of(form.text("type"), form.text("inferred"), before)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("number");
        if (!type.equals(before)) {
            set(subject, Attribute.TYPE, type);
        }
        set(subject, Attribute.FORMULA, form.required("formula"));
        set(subject, Attribute.UNIT, form.text("unit"));
        if (form.key().isEmpty() && type.matches("integer|number|decimal.*")) {
            tick(subject);
            addToTotals();
        }
    }

    /** Judges by the title, as for the columns of a file. A contract that lists no sums does that by itself. */
    private void addToTotals() {
        if (Recording.of(contract).isEmpty()
                && values.of(Attribute.SUMS).to().isArray()
                && SummedHeaders.isSummed(form.text("title") + " " + form.text("unit"))) {
            List<String> sums = new ArrayList<>(contract.overview().sums());
            sums.add(subject);
            set("", Attribute.SUMS, sums);
        }
    }

    /** Adds, retitles or drops the column, which becomes the subject. */
    private void computedColumn() {
        subject = form.key();
        if (!subject.isEmpty() && !contract.evaluation().computed().contains(subject)) {
            throw form.refusal("stale");
        }
        if (form.removes()) {
            set(subject, Attribute.HEADER, "");
            return;
        }
        String title = form.required("title");
        if (subject.isEmpty()) {
            subject = CleanNames.beside(contract.columns())
                    .column(title, contract.columns().size() + 1);
        } else if (contract.titleOf(subject).equals(title)) {
            return;
        }
        if (contract.columns().stream()
                .anyMatch(
                        other -> !other.name().equals(subject) && other.title().equalsIgnoreCase(title))) {
            throw form.refusal("taken", title);
        }
        set(subject, Attribute.HEADER, title);
        set(subject, Attribute.TITLE, "");
    }

    private void tick(String column) {
        Recording.of(contract)
                .filter(recording -> !recording.plots().contains(column))
                .ifPresent(recording -> set(
                        "",
                        Attribute.CHANNELS,
                        Stream.concat(recording.plots().stream(), Stream.of(column))
                                .toList()));
    }

    private void channels() {
        if (form.all("channel").isEmpty()) {
            throw form.refusal("channels");
        }
        set("", Attribute.CHANNELS, form.all("channel"));
    }

    private void spikes() {
        moveToColumn(Attribute.SPIKES);
        if (!form.removes()) {
            if (!form.text("rows").matches("[3579]|[1-9]\\d?[13579]")) {
                throw form.refusal("rows");
            }
            set(
                    subject,
                    Attribute.SPIKES,
                    new TreeMap<>(Map.of(
                            "jump",
                            form.positive("jump"),
                            "rows",
                            form.positive("rows").intValue())));
        }
    }

    private void bounds() {
        moveToColumn(Attribute.MINIMUM, Attribute.MAXIMUM);
        if (!form.removes()) {
            Map<String, Object> range = range();
            set(subject, Attribute.MINIMUM, range.getOrDefault("atLeast", "").toString());
            set(subject, Attribute.MAXIMUM, range.getOrDefault("atMost", "").toString());
        }
    }

    /** Makes the chosen column the subject, and clears the one that had the item. Another item is never overwritten. */
    private void moveToColumn(Attribute... attributes) {
        subject = form.removes() ? "" : form.required("column");
        if (subject.equals(form.key())) {
            return;
        }
        for (Attribute attribute : attributes) {
            if (!values.of(subject, attribute).isUnset()) {
                throw form.refusal("twice", contract.titleOf(subject));
            }
            if (!form.key().isEmpty()) {
                set(form.key(), attribute, "");
            }
        }
    }

    private void phases() {
        computedColumn();
        edits.addAll(PhaseEdits.of(subject, form, values));
    }

    private Map<String, Object> parameter() {
        String name = form.required("parameter").replaceFirst("^\\[(.+)]$", "$1");
        List<ParameterRule> listed = contract.get(ContractKeys.PARAMETERS);
        int place = form.place(listed.size());
        if (IntStream.range(0, listed.size())
                .anyMatch(other -> other != place && listed.get(other).isAbout(name))) {
            throw form.refusal("twice", name);
        }
        Map<String, Object> rule = new LinkedHashMap<>(Map.of("name", name));
        rule.put("need", form.required("need"));
        if (!(form.text("atLeast") + form.text("atMost")).isEmpty()) {
            rule.putAll(range());
        }
        return rule;
    }

    private Map<String, Object> rule() {
        Map<String, Object> rule = new LinkedHashMap<>();
        rule.put("formula", form.required("formula"));
        rule.put("name", form.text("name"));
        rule.put("broken", form.text("broken"));
        return rule;
    }

    private Map<String, Object> limit() {
        String column = form.required("column");
        Map<String, Object> limit = new LinkedHashMap<>(Map.of("column", column));
        limit.putAll(range());
        form.seconds().ifPresent(seconds -> limit.put("seconds", seconds));
        form.number("gap").ifPresent(any -> limit.put("gap", form.positive("gap")));
        limit.put("phase", form.text("phase"));
        if (contract.evaluation().limits().stream()
                .noneMatch(known -> known.column().equals(column))) {
            tick(column);
        }
        return limit;
    }

    private Map<String, Object> figureLimit() {
        String formula = form.required("formula");
        Figure.parse(formula, contract, List.of());
        Map<String, Object> limit = new LinkedHashMap<>(Map.of("figure", formula));
        limit.putAll(range());
        form.number("gap").ifPresent(any -> limit.put("gap", form.positive("gap")));
        return limit;
    }

    private Map<String, Object> range() {
        Map<String, Object> range = new LinkedHashMap<>();
        Stream.of("atLeast", "atMost").forEach(side -> bound(side).ifPresent(bound -> range.put(side, bound)));
        if (range.isEmpty()) {
            throw form.refusal("range");
        }
        if (range.get("atLeast") instanceof BigDecimal least
                && range.get("atMost") instanceof BigDecimal most
                && least.compareTo(most) > 0) {
            throw form.refusal("order");
        }
        return range;
    }

    /** A number; that of a limit may be a formula of parameters. */
    private Optional<?> bound(String side) {
        Optional<String> formula = form.boundFormula(side).filter(any -> form.kind() == ItemKind.LIMIT);
        if (formula.isEmpty()) {
            return form.number(side);
        }
        if (FormulaText.names(formula.get()).stream()
                .anyMatch(name -> !contract.formulaNames().find(name).isEmpty())) {
            throw form.refusal("bound", formula.get());
        }
        Figure.parse(formula.get(), contract, List.of());
        return formula;
    }

    /** Appends, replaces or removes an item of a list, and returns its number from 1. */
    private int inList(Attribute attribute, String key, Supplier<Object> item) {
        List<Object> list =
                new ArrayList<>(values.of(attribute).to().valueStream().toList());
        int place = key.isEmpty() ? list.size() : form.place(list.size());
        if (place < list.size()) {
            list.remove(place);
        }
        if (!form.removes()) {
            list.add(place, item.get());
        }
        set("", attribute, list);
        return place + 1;
    }
}
