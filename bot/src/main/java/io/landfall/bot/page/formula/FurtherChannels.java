package io.landfall.bot.page.formula;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.drafting.value.CleanNames;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Repeats a conversion, a zeroing, spikes or a limit for the channels that its form has ticked in {@code also}.
 * They are not added to the channels of the report, which would get a chart for each.
 */
final class FurtherChannels {
    private final ItemForm form;
    private final Attributes values;
    private final DatasetContract contract;
    private final Column first;
    private final List<Column> others;

    private FurtherChannels(ItemForm form, Attributes values) {
        this.form = form;
        this.values = values;
        this.contract = values.contract();
        this.first = column(form.required("column"));
        this.others = form.all("also").stream()
                .distinct()
                .filter(name -> !name.equals(first.name()))
                .map(this::column)
                .toList();
    }

    /** The edits for a contract that already has the form's item for its own channel. */
    static List<Edit> of(ItemForm form, Attributes values) {
        if (form.all("also").isEmpty()) {
            return List.of();
        }
        FurtherChannels further = new FurtherChannels(form, values);
        return switch (form.kind()) {
            case FORMULA -> further.formulas();
            case SPIKES -> further.spikes();
            case LIMIT -> further.limits();
            default -> throw form.refusal("stale");
        };
    }

    private Column column(String name) {
        if (contract.indexOf(name) < 0) {
            throw form.refusal("stale");
        }
        return contract.columns().get(contract.indexOf(name));
    }

    /** The type is not inferred, since the first channel may have fewer decimal places than another. */
    private List<Edit> formulas() {
        boolean converts = !form.text("from").isEmpty();
        FormulaNames spellings = contract.formulaNames();
        if (!contract.evaluation().columnsIn(form.text("formula")).contains(first.name())) {
            throw form.refusal("also-formula", first.title());
        }
        if (converts) {
            requireOneUnit();
        }
        Set<String> titles = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        contract.columns().forEach(column -> titles.add(column.title()));
        CleanNames names = CleanNames.beside(contract.columns());
        List<Edit> edits = new ArrayList<>();
        for (Column other : others) {
            String title = titleFor(other);
            if (!titles.add(title)) {
                throw form.refusal("taken", title);
            }
            String name = names.column(title, titles.size());
            String spelling = spellings.spelling(other.name());
            String formula = FormulaText.renamed(
                    form.text("formula"),
                    used -> spellings.only(used).equals(Optional.of(first.name())) ? spelling : used);
            boolean hasOwnUnit =
                    !converts && form.text("unit").equals(first.unit().orElse(""));
            edits.add(Edit.of(name, Attribute.HEADER, title));
            edits.add(Edit.of(name, Attribute.TYPE, form.text("type").isEmpty() ? "number" : form.text("type")));
            edits.add(Edit.of(name, Attribute.FORMULA, formula));
            edits.add(Edit.of(name, Attribute.UNIT, hasOwnUnit ? other.unit().orElse("") : form.text("unit")));
        }
        return edits;
    }

    /** The typed title with the other channel's name: "Left in kN" gives "Right in kN". */
    private String titleFor(Column other) {
        String typed = form.text("title");
        boolean isWhole = typed.contains(first.title());
        String own = isWhole ? first.title() : FormulaNames.withoutUnit(first.title());
        if (!typed.contains(own)) {
            throw form.refusal("also-title", own);
        }
        String name = isWhole ? other.title() : FormulaNames.withoutUnit(other.title());
        return typed.replaceFirst(Pattern.quote(own), Matcher.quoteReplacement(name));
    }

    private List<Edit> spikes() {
        requireOneUnit();
        JsonNode spikes = values.of(first.name(), Attribute.SPIKES).to();
        for (Column other : others) {
            Edit known = values.of(other.name(), Attribute.SPIKES);
            if (!known.isUnset() && !known.to().equals(spikes)) {
                throw form.refusal("twice", other.title());
            }
        }
        return others.stream()
                .map(other -> Edit.of(other.name(), Attribute.SPIKES, spikes))
                .toList();
    }

    private List<Edit> limits() {
        requireOneUnit();
        JsonNode known = values.of(Attribute.LIMITS).to();
        JsonNode limit = known.get(form.key().isEmpty() ? known.size() - 1 : form.place(known.size()));
        Set<JsonNode> limits = new LinkedHashSet<>(known.valueStream().toList());
        others.forEach(other -> limits.add(limit.<ObjectNode>deepCopy().put("column", other.name())));
        return List.of(Edit.of("", Attribute.LIMITS, limits));
    }

    /** A factor, a jump or a bound is right for one unit only. A channel without a unit is taken to have that of the others. */
    private void requireOneUnit() {
        Column model = first;
        for (Column other : others) {
            if (model.unit().isEmpty()) {
                model = other;
            } else if (other.unit().isPresent() && !other.unit().equals(model.unit())) {
                throw form.refusal("also-unit", model.titleWithUnit(), other.titleWithUnit());
            }
        }
    }
}
