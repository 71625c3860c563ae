package io.landfall.bot.page.contracts;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKey;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaWords;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.TopicSource;
import io.landfall.rows.validation.PlainValues;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of a contract in words. */
public final class RuleWords {
    private static final int MOST_NAMED = 10;

    private RuleWords() {}

    public static String type(Column column, Texts texts) {
        return texts.said(EditWords.choice(Edit.typeOf(column)));
    }

    /** What a column's values must be. */
    public static List<String> rules(Column column, DatasetContract contract, Texts texts) {
        List<String> rules = new ArrayList<>();
        Evaluation evaluation = contract.evaluation();
        if (column.isComputed()) {
            evaluation
                    .formulaOf(column.name())
                    .ifPresent(formula -> rules.add(texts.formula(formula).replaceFirst("^=? *", "= ")));
            evaluation.phasesOf(column.name()).ifPresent(phases -> rules.add(texts.said(FormulaWords.of(phases))));
        } else if (contract.senders().columns().contains(column.name())) {
            rules.add(texts.get("overview.from-sender"));
        } else if (contract.series().flatMap(SeriesRules::dateColumn).equals(Optional.of(column.name()))) {
            rules.add(texts.get("editor.series.from-date"));
        } else if (contract.reading().fromGroup().containsKey(column.name())) {
            rules.add(texts.get("must.group"));
        } else if (contract.reading().fromTitle().containsKey(column.name())) {
            rules.add(texts.get("overview.from-title"));
        } else if (contract.get(ContractKeys.FROM_SECTION).getOrDefault(column.name(), false)) {
            rules.add(texts.get("must.section"));
        } else if (column.fromName().isPresent()) {
            rules.add(texts.get(contract.reading().fromSheet().contains(column.name()) ? "must.sheet" : "must.name"));
        }
        ContractKeys.where(ContractKey::isOfColumn)
                .forEach(key ->
                        key.words(contract, column.name()).map(texts::said).ifPresent(rules::add));
        if (column.required()) {
            rules.add(texts.get("must.required"));
        }
        Function<BigDecimal, String> shown = bound -> texts.value(PlainValues.bound(column.type(), bound));
        column.minimum().ifPresent(least -> rules.add(texts.get("must.minimum", shown.apply(least))));
        column.maximum().ifPresent(most -> rules.add(texts.get("must.maximum", shown.apply(most))));
        column.minimumFrom().ifPresent(key -> rules.add(texts.get("must.minimum", key)));
        if (column.isLimitedByArrival()) {
            rules.add(texts.get("must.arrival"));
        } else {
            column.maximumFrom().ifPresent(key -> rules.add(texts.get("must.maximum", key)));
        }
        if (column.minimum().or(column::maximum).isPresent()
                && Recording.of(contract).isPresent()) {
            rules.add(texts.get("formulas.else-rejected"));
        }
        evaluation
                .spikesOf(column.name())
                .ifPresent(spikes -> rules.add(texts.get("formulas.mended", texts.said(FormulaWords.of(spikes)))));
        column.pattern().ifPresent(pattern -> rules.add(texts.get("must.pattern", pattern)));
        contract.reading().replacements().stream()
                .filter(each -> each.column().equals(column.name()))
                .forEach(each -> rules.add(texts.said(each.inWords(column.title()))));
        if (!column.allowed().isEmpty()) {
            List<String> allowed = column.allowed();
            String named = String.join(", ", allowed.subList(0, Math.min(MOST_NAMED, allowed.size())));
            rules.add(texts.get("must.enum", named + (allowed.size() > MOST_NAMED ? " …" : "")));
        }
        return rules;
    }

    /** What a file must be as a whole. */
    public static List<String> rules(DatasetContract contract, Texts texts) {
        FileRules file = contract.fileRules();
        List<String> rules = new ArrayList<>();
        file.keys()
                .forEach(key -> rules.add(texts.get(
                        "must.unique", key.stream().map(contract::titleOf).collect(Collectors.joining(", ")))));
        if (file.minRows() > 0) {
            rules.add(texts.get("must.rows", file.minRows()));
        }
        return rules;
    }

    /** Where the rows come from, if not only from files. */
    public static Optional<String> source(DatasetContract contract, Texts texts) {
        return contract.arrival()
                .source()
                .map(source -> source instanceof TopicSource topic
                        ? texts.get("source.topic", topic.topic())
                        : texts.get(
                                "source.api",
                                ((ApiSource) source).host(),
                                texts.duration(((ApiSource) source).every())));
    }

    /** The headers of a column in files, other than its title. */
    public static String headers(Column column, DatasetContract contract) {
        return Stream.concat(Stream.of(column.source()), contract.reading().aliasesOf(column).stream())
                .filter(header -> !header.equals(column.title()))
                .collect(Collectors.joining(" · "));
    }

    /** The attributes of the dataset as a whole that have a value. Rules and limits have lists of their own. */
    public static List<String> settings(Attributes values, Texts texts) {
        return Stream.of(Attribute.values())
                .filter(attribute -> attribute.compareTo(Attribute.KEY) > 0)
                .filter(attribute -> attribute != Attribute.RULES && attribute != Attribute.LIMITS)
                .map(values::of)
                .filter(value -> !value.isUnset())
                .map(value ->
                        texts.said(EditWords.label(value.set())) + ": " + texts.said(EditWords.value(value, values)))
                .toList();
    }
}
