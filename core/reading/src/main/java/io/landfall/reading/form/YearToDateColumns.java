package io.landfall.reading.form;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.check.FormCells;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Pairs each column whose header says "year to date" with the column that it adds up. */
public final class YearToDateColumns {
    /** Three figures that are rounded to integers. */
    private static final double ROUNDING = 1.5;

    private final List<FormCells> forms;
    private final List<String> lines;

    private YearToDateColumns(List<FormCells> forms, FixedForm form) {
        this.forms = forms;
        this.lines = form.lines().stream()
                .filter(line -> form.ruleOf(line).equals("sum"))
                .toList();
    }

    /** Their formulas. The figures decide. If no form continues another, the columns of both kinds must correspond in their order. */
    public static List<String> of(DatasetContract contract, List<FormCells> forms) {
        TotalRules rules = TotalRules.of(contract);
        FixedForm form = rules.form().orElseThrow();
        YearToDateColumns pairs = new YearToDateColumns(forms, form);
        List<String> monthly = FormFormulas.numbers(contract).stream()
                .filter(contract.overview().sums()::contains)
                .toList();
        List<String> running = contract.columns().stream()
                .filter(column -> form.months() > 0
                        && contract.overview().summaries().last().contains(column.name()))
                .filter(column -> Vocabulary.occursIn(Vocabulary.Meaning.YEAR_TO_DATE, column.source()))
                .map(Column::name)
                .toList();
        List<String> formulas = new ArrayList<>();
        for (String total : running) {
            Optional<String> inOrder = monthly.stream()
                    .skip(running.indexOf(total))
                    .findFirst()
                    .filter(part -> monthly.size() == running.size() && pairs.includes(total, part));
            Stream.concat(inOrder.stream(), monthly.stream())
                    .map(part -> Map.entry(part, pairs.proofs(total, part)))
                    .filter(proven -> proven.getValue() > 0)
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .or(() -> inOrder)
                    .ifPresent(part -> formulas.add("[" + total + "] = YTD([" + part + "]"
                            + pairs.firstMonth(total, part, form.months()) + ")"));
        }
        return formulas;
    }

    private boolean includes(String total, String part) {
        return forms.stream()
                .anyMatch(form -> mostly(
                        form, part, line -> Math.abs(form.number(line, total)) >= Math.abs(form.number(line, part))));
    }

    /** How many forms begin a year, or continue another form. */
    private long proofs(String total, String part) {
        return forms.stream()
                .filter(form -> beginsYear(form, total, part)
                        || forms.stream()
                                .anyMatch(before -> mostly(
                                        form,
                                        part,
                                        line -> Math.abs(before.number(line, total)
                                                        + form.number(line, part)
                                                        - form.number(line, total))
                                                <= ROUNDING)))
                .count();
    }

    private boolean beginsYear(FormCells form, String total, String part) {
        return mostly(form, part, line -> form.at(line, total).equals(form.at(line, part)));
    }

    /** Whether something holds for most of the first lines in which a column has more than rounding can hide. */
    private boolean mostly(FormCells form, String column, Predicate<String> holds) {
        List<String> filled = lines.stream()
                .filter(line -> Math.abs(form.number(line, column)) > ROUNDING)
                .limit(8)
                .toList();
        return 3 * filled.stream().filter(holds).count() > 2L * filled.size();
    }

    /** The second value of YTD, if all forms of one period begin a year that is not the calendar's. One form may be of a new office. */
    private String firstMonth(String total, String part, int months) {
        Map<Integer, Boolean> begins = new TreeMap<>();
        forms.forEach(form -> form.month()
                .ifPresent(last -> begins.merge(
                        last.minusMonths(months - 1L).getMonthValue(),
                        beginsYear(form, total, part),
                        Boolean::logicalAnd)));
        begins.values().removeIf(all -> !all);
        return begins.size() == 1 && !begins.containsKey(1)
                ? ", " + begins.keySet().iterator().next()
                : "";
    }
}
