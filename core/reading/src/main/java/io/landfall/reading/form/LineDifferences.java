package io.landfall.reading.form;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.columns.LineChanges.Added;
import io.landfall.contract.internal.columns.LineChanges.Renamed;
import io.landfall.contract.internal.columns.LineChanges.Way;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormVersions;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.total.UnitTotals;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.LineQuestions;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the lines of a table with the version of the form for its sender and period. Their order does not matter. */
final class LineDifferences {
    private final DatasetContract contract;
    private final FixedForm form;
    private final FormOrigin origin;
    private final int[] columnOfField;
    /** The first row of each line, by its declared name if it has one. */
    private final Map<String, Row> rows = new LinkedHashMap<>();

    private final List<String> added;
    private final List<String> missing;
    private final List<String> twice;
    private final boolean isOtherForm;

    /** A row with the name of its line. */
    record Named(String line, Row row) {}

    /**
     * Compares them.
     *
     * @param lines the rows of the table that are lines
     * @param all the names in all rows of its body
     */
    LineDifferences(
            DatasetContract contract,
            FixedForm form,
            FormOrigin origin,
            int[] columnOfField,
            List<Named> lines,
            List<String> all) {
        this.contract = contract;
        this.form = form;
        this.origin = origin;
        this.columnOfField = columnOfField.clone();
        FormVersions versions = contract.get(ContractKeys.FORM_VERSIONS);
        // A section is read under a contract that has no other.
        List<FormSection> sections = contract.get(ContractKeys.FORM_SECTIONS).all();
        List<String> allowed = (sections.size() == 1 ? sections.get(0).lines() : form.lines())
                .stream()
                        .filter(line -> versions.isFor(line, origin::mayBeFrom))
                        .toList();
        List<String> due = allowed.stream()
                .filter(line -> versions.isDue(line, origin.month()))
                .toList();
        List<String> filled = lines.stream()
                .filter(each -> each.row().filled() > 1)
                .map(Named::line)
                .toList();
        List<String> keys = filled.stream().map(FixedForm::key).toList();
        this.added = without(filled, allowed);
        this.missing = without(due, all);
        this.twice = filled.stream()
                .filter(line -> Collections.frequency(keys, FixedForm.key(line)) > 1)
                .distinct()
                .toList();
        long renumbered = LinePairs.renumbered(added, missing);
        this.isOtherForm =
                2 * (added.size() - renumbered) > filled.size() && 2 * (missing.size() - renumbered) > due.size();
        Map<String, String> spelled = new LinkedHashMap<>();
        Stream.concat(form.lines().stream(), added.stream())
                .forEach(line -> spelled.putIfAbsent(FixedForm.key(line), line));
        lines.forEach(each -> Optional.ofNullable(spelled.get(FixedForm.key(each.line())))
                .ifPresent(line -> rows.putIfAbsent(line, each.row())));
    }

    private static List<String> without(List<String> lines, List<String> others) {
        Set<String> keys = others.stream().map(FixedForm::key).collect(Collectors.toSet());
        return lines.stream()
                .filter(line -> !keys.contains(FixedForm.key(line)))
                .toList();
    }

    /** Empty if there is no difference. */
    Optional<Question> question() {
        List<Message> differences = new ArrayList<>();
        if (!added.isEmpty()) {
            differences.add(Message.of("lines.new").with("lines", Decisions.listed(added)));
        }
        if (!missing.isEmpty()) {
            differences.add(Message.of("lines.missing").with("lines", Decisions.listed(missing)));
        }
        if (!twice.isEmpty()) {
            differences.add(Message.of("lines.twice").with("lines", Decisions.listed(twice)));
        }
        if (differences.isEmpty()) {
            return Optional.empty();
        }
        List<String> differing = Stream.of(added, missing, twice)
                .map(lines -> FixedForm.key(lines.toString()))
                .toList();
        Question question = LineQuestions.formLines(differing, differences, isOtherForm);
        if (added.isEmpty() && twice.isEmpty()) {
            return Optional.of(
                    LineQuestions.withDropping(question, new LineChanges("", "", "", List.of(), List.of(), missing)));
        }
        boolean mayChange =
                !added.isEmpty() && !isOtherForm && form.lines().size() + added.size() <= UnitTotals.MAX_UNITS;
        return Optional.of(mayChange ? withChanges(question) : question);
    }

    private Question withChanges(Question question) {
        Set<String> keys = added.stream().map(FixedForm::key).collect(Collectors.toSet());
        List<String> fresh = rows.keySet().stream()
                .filter(line -> keys.contains(FixedForm.key(line)))
                .toList();
        LinePairs pairs =
                new LinePairs(without(fresh, form.lines()), missing, List.copyOf(rows.keySet()), form.lines());
        Map<Way, LineChanges> changes = new EnumMap<>(Way.class);
        LineChanges adding = changes(fresh, Map.of());
        changes.put(Way.ADD, adding);
        if (!contract.senders().all().isEmpty()) {
            changes.put(Way.OWN, adding);
        }
        if (!pairs.oldByNew().isEmpty()) {
            changes.put(Way.RENAME, changes(fresh, pairs.oldByNew()));
        }
        // A line with a code of its own is probably official. Otherwise the other senders shall not be asked for it.
        boolean haveCodes = fresh.stream().allMatch(this::hasCode);
        Way likely = pairs.areCertain() ? Way.RENAME : changes.containsKey(Way.OWN) && !haveCodes ? Way.OWN : Way.ADD;
        // Without a code, nothing shows whether it is a missing line, and either guess may make that line's total
        // wrong.
        boolean mayBeMissingLine = !pairs.areCertain() && !haveCodes && !missing.isEmpty();
        Question asked = LineQuestions.withLineChanges(question, changes, likely);
        return pairs.hasOtherUnit() || mayBeMissingLine ? asked.withoutRecommendation() : asked;
    }

    private boolean hasCode(String line) {
        return Optional.ofNullable(rows.get(line)).stream()
                .anyMatch(row -> IntStream.range(0, columnOfField.length)
                        .filter(field -> columnOfField[field] >= 0 && !isFigure(field))
                        .anyMatch(field -> LinePairs.isCode(row.text(field))));
    }

    private boolean isFigure(int field) {
        return columnOfField[field] >= 0
                && contract.columns().get(columnOfField[field]).type().isNumber()
                && !form.by()
                        .contains(contract.columns().get(columnOfField[field]).name());
    }

    private LineChanges changes(List<String> fresh, Map<String, String> oldByNew) {
        Map<String, Row> renamed = new LinkedHashMap<>();
        rows.forEach((line, row) -> renamed.put(oldByNew.getOrDefault(line, line), row));
        Map<String, Integer> figures = new LinkedHashMap<>();
        IntStream.range(0, columnOfField.length)
                .filter(this::isFigure)
                .forEach(field ->
                        figures.put(contract.columns().get(columnOfField[field]).name(), field));
        List<String> lines =
                fresh.stream().filter(line -> !oldByNew.containsKey(line)).toList();
        IncludingTotals totals = new IncludingTotals(contract, form, renamed, figures, lines);
        List<String> order = List.copyOf(renamed.keySet());
        return new LineChanges(
                origin.month().map(YearMonth::toString).orElse(""),
                origin.sender().orElse(""),
                figures.keySet().stream().findFirst().orElse(""),
                lines.stream()
                        .map(line -> new Added(
                                line,
                                order.indexOf(line) == 0 ? "" : order.get(order.indexOf(line) - 1),
                                totals.of(line, 1),
                                totals.of(line, -1)))
                        .toList(),
                oldByNew.entrySet().stream()
                        .map(pair -> new Renamed(pair.getKey(), pair.getValue()))
                        .toList(),
                List.of());
    }
}
