package io.landfall.drafting.total;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.reading.check.FormArithmetic;
import io.landfall.reading.check.FormArithmetic.Result;
import io.landfall.reading.check.FormCells;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The filled forms on which a draft tests its formulas. */
record SampledForms(DatasetContract contract, List<FormCells> forms) {
    /** The filled cells against each formula, by its text. */
    Map<String, List<Result>> results(List<FormFormula> candidates) {
        FormFormulas formulas = new FormFormulas(contract, candidates);
        return forms.stream()
                .flatMap(form -> new FormArithmetic(formulas, form).withinForm().stream())
                .filter(result -> result.written().isPresent())
                .collect(Collectors.groupingBy(result -> result.formula().text()));
    }

    List<FormFormula> passing(List<FormFormula> candidates) {
        Map<String, List<Result>> results = results(candidates);
        return candidates.stream()
                .filter(formula -> passes(results.getOrDefault(formula.text(), List.of())))
                .toList();
    }

    /** False if half of the cells contradict a formula, or one cell in most of several forms. */
    boolean passes(List<Result> results) {
        Collection<Long> failures = results.stream()
                .filter(result -> !result.agrees())
                .collect(Collectors.groupingBy(Result::cell, Collectors.counting()))
                .values();
        return 2 * failures.stream().mapToLong(Long::longValue).sum() < Math.max(1, results.size())
                && failures.stream().allMatch(count -> count <= Math.max(1, forms.size() / 2));
    }
}
