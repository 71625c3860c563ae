package io.landfall.reading.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.KeyValues;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.form.FormPart;
import io.landfall.reading.form.GuessedSections;
import io.landfall.reading.header.ColumnNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says which section of a contract a part of a workbook is, by its headers, its lines and its caption. */
public final class SectionChoice {

    /** Of the three signs, each from 0 to 1. Naming columns alone give less. */
    private static final double MIN_LIKENESS = 0.9;

    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d{1,2}){0,3}");

    private final DatasetContract contract;
    private final List<FormSection> sections;
    private final List<FormSection> taken = new ArrayList<>();

    public SectionChoice(DatasetContract contract) {
        this.contract = contract;
        this.sections = contract.get(ContractKeys.FORM_SECTIONS).all();
    }

    /** The parts that are sections. Of two equal tables under "Section 2" and "Section 3", only the likelier is the section. */
    Map<FormPart, FormSection> of(List<FormPart> parts) {
        Map<FormPart, FormSection> known = new LinkedHashMap<>();
        parts.forEach(part -> of(part).ifPresent(section -> known.put(part, section)));
        Map<FormSection, FormPart> likeliest = new HashMap<>();
        known.forEach((part, section) -> likeliest.merge(
                section, part, (best, next) -> likeness(next, section) > likeness(best, section) ? next : best));
        known.entrySet()
                .removeIf(each -> !each.getKey().hasSingleValues()
                        && !GuessedSections.isNumberedAlike(
                                each.getKey(), likeliest.getOrDefault(each.getValue(), each.getKey())));
        return known;
    }

    /** Of equally likely sections, the one that was chosen least often. */
    private Optional<FormSection> of(FormPart part) {
        Optional<FormSection> best = sections.stream()
                .filter(section -> section.hasSingleValues() == part.hasSingleValues())
                .filter(section -> !part.hasSingleValues()
                        || section.headers().size() >= part.fields().size())
                .map(section -> Map.entry(section, likeness(part, section)))
                .filter(each -> part.hasSingleValues() || each.getValue() >= MIN_LIKENESS)
                .max(Map.Entry.<FormSection, Double>comparingByValue()
                        .thenComparingInt(each -> -Collections.frequency(taken, each.getKey())))
                .map(Map.Entry::getKey);
        best.ifPresent(taken::add);
        return best;
    }

    /** For each section of a file's draft that the contract has, the contract's section. Each is taken once. */
    public Map<FormSection, FormSection> ofDraft(List<FormSection> drafted) {
        Map<FormSection, FormSection> same = new LinkedHashMap<>();
        drafted.stream()
                .flatMap(one -> sections.stream().map(section -> Map.entry(one, section)))
                .filter(pair -> likeness(pair.getKey(), pair.getValue()) >= MIN_LIKENESS)
                .sorted(Comparator.comparingDouble(pair -> -likeness(pair.getKey(), pair.getValue())))
                .forEachOrdered(pair -> {
                    if (!same.containsValue(pair.getValue())) {
                        same.putIfAbsent(pair.getKey(), pair.getValue());
                    }
                });
        return same;
    }

    /** A form has one section of single values. */
    private double likeness(FormSection drafted, FormSection section) {
        if (drafted.hasSingleValues() || section.hasSingleValues()) {
            return drafted.hasSingleValues() == section.hasSingleValues() ? MIN_LIKENESS : 0;
        }
        return likeness(List.copyOf(drafted.headers().values()), drafted.lines(), drafted.name(), section);
    }

    private double likeness(FormPart part, FormSection section) {
        return likeness(
                part.fields().stream().map(part.names()::get).toList(),
                part.lines(),
                part.caption().isEmpty() ? part.sheet().name() : part.caption(),
                section);
    }

    private double likeness(List<String> names, List<String> lines, String caption, FormSection section) {
        int known = new ColumnNames(local(section, List.of())).count(names);
        return (double) known / Math.max(names.size(), section.headers().size())
                + share(keys(lines), keys(section.lines()))
                + share(words(caption), words(section.name()));
    }

    private static Set<String> keys(List<String> lines) {
        return lines.stream().map(FixedForm::key).collect(Collectors.toSet());
    }

    /** With its numbers, since two captions may differ in nothing else. */
    private static Set<String> words(String text) {
        return Stream.concat(
                        Stream.of(Vocabulary.wordsOf(text).split(" ", -1)),
                        NUMBER.matcher(text).results().map(MatchResult::group))
                .collect(Collectors.toSet());
    }

    private static double share(Set<String> some, Set<String> others) {
        return (double) some.stream().filter(others::contains).count()
                / Math.max(1, Math.max(some.size(), others.size()));
    }

    /** A column that the contract got later is in no section. It is read in the table that has its header. */
    FormSection widened(FormSection section, FormPart part) {
        Map<String, String> headers = new LinkedHashMap<>(section.headers());
        IntStream.of(new ColumnNames(contract).match(part.names()))
                .filter(index -> index >= 0)
                .mapToObj(contract.columns()::get)
                .filter(column -> sections.stream().noneMatch(each -> each.hasColumn(column.name())))
                .forEach(column -> headers.put(column.name(), column.source()));
        return new FormSection(section.name(), headers, section.lines(), section.unit());
    }

    /**
     * The contract for one table. Only the columns of its section have fields, under their own headers.
     *
     * @param lines those that the table should have
     */
    DatasetContract local(FormSection section, List<String> lines) {
        List<Column> columns = contract.columns().stream()
                .map(column -> section.hasColumn(column.name())
                        ? column.writtenAs(section.headers().getOrDefault(column.name(), ""), 0, column.type())
                        : column.withoutField())
                .toList();
        KeyValues keys = contract.reading()
                .keys()
                .with(ContractKeys.FORM_SECTIONS, new FormSections(List.of(section.withLines(lines))))
                .with(ContractKeys.TITLE_UNIT, section.unit().or(contract.reading()::titleUnit));
        return contract.writtenAs(contract.format(), contract.place(), columns).with(keys);
    }
}
