package io.landfall.reading.form;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormFormula.Over;
import io.landfall.contract.internal.total.Measure.Summary;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the lines or columns of a form that are added over periods without evidence. The sum is what remains when no word names a
 * stock, so "Beds" gets it too. Evidence is a word for a flow, or a link to a flow by "of which" or by a formula.
 */
public final class Flows {

    /** "Not paid" and «не погашено» name what remains. */
    private static final Pattern NEGATED = Pattern.compile("(?iU)\\b(не|not( yet)?)\\s+\\p{L}+");

    /** «Дома, в которых проведено отопление» counts houses. */
    private static final Pattern CLAUSE = Pattern.compile("(?isU)\\b(котор\\p{L}+|где|that|who|where)\\b.*");

    /** Before a noun, these participles name a state: "Issued shares", but "Shares issued" and "Issued to staff". */
    private static final Pattern ATTRIBUTE = Pattern.compile(
            "(?iU)\\b(paid|issued|hired|admitted)(?=-|\\s+(?!(in|out|to|by|for|from|during|this|amount)\\b)\\p{L})");

    /** «Точки продаж» and «Менеджеры по закупкам» are no flows, unlike «Объём продаж» and «Итого по продажам». */
    private static final Pattern GENITIVE = Pattern.compile("(?iU)"
            + "\\b(?!(объ[её]м|сумм|количеств|числ|стоимост|итог|всего|план|факт|рост|в[оа]?\\b|из\\b|от\\b|по\\b))"
            + "\\p{L}+(?<![иы]х)\\s+(по\\s+)?(продаж(ам)?|закупок|закупкам|покупок|доходов|расходов|затрат)\\b");

    /** "Sales staff" and "Cost centres" are no flows, unlike "Sales volume" and "Cost of fuel". */
    private static final Pattern COMPOUND = Pattern.compile("(?iU)"
            + "\\b(sales?|purchase|income|revenue|expense|cost|payment|payroll|profit|salary|wage)\\s+"
            + "(?!(amount|total|value|volume|fund|tax|from|this|during|before|after|with|without|excl|incl)\\p{L}*)"
            + "(?=\\p{L}{4})");

    private final List<String> names;
    private final List<Summary> summaries;
    private final Set<String> proven = new HashSet<>();

    private Flows(List<String> names, List<Summary> summaries) {
        this.names = names;
        this.summaries = summaries;
    }

    /** Takes a summary for each line. */
    public static List<String> assumedLines(List<String> lines, List<Summary> summaries, List<FormFormula> formulas) {
        Flows flows = new Flows(lines, summaries);
        return flows.assumed(lines, Wholes.ofLines(lines), having(Over.LINES, formulas));
    }

    /** Takes a header and a summary for each column, and its number if the form has any. What a year to date adds up is a flow. */
    public static List<String> assumedColumns(
            List<String> columns,
            List<String> headers,
            List<String> numbers,
            List<Summary> summaries,
            List<FormFormula> formulas) {
        Flows flows = new Flows(columns, summaries);
        having(Over.PERIODS, formulas).forEach(year -> flows.prove(year.inputs().values()));
        return flows.assumed(headers, Wholes.ofColumns(headers, numbers), having(Over.COLUMNS, formulas));
    }

    /** The summed columns whose headers name no flow. */
    static List<String> plainSums(DatasetContract contract) {
        return contract.overview().sums().stream()
                .filter(sum -> !isNamed(contract.titleOf(sum)))
                .toList();
    }

    /**
     * Whether the words of a line or a header say that it arises in a period. Only listed words count, since many participles also
     * name a state: «Установлено котлов».
     */
    private static boolean isNamed(String text) {
        String words = withoutStates(text);
        return Stream.of(Meaning.FLOW, Meaning.INCOME, Meaning.EXPENSE)
                .anyMatch(meaning -> Vocabulary.occursIn(meaning, words));
    }

    private static String withoutStates(String text) {
        String rest = text;
        for (Pattern state : List.of(NEGATED, CLAUSE, ATTRIBUTE, GENITIVE, COMPOUND)) {
            rest = state.matcher(rest).replaceAll(" ");
        }
        return rest;
    }

    private static List<FormFormula> having(Over over, List<FormFormula> formulas) {
        return formulas.stream()
                .filter(formula -> formula.over() == over && !formula.isRatio())
                .toList();
    }

    private List<String> assumed(List<String> texts, Map<Integer, Integer> wholes, List<FormFormula> formulas) {
        prove(IntStream.range(0, names.size())
                .filter(at -> isNamed(texts.get(at)))
                .mapToObj(names::get)
                .toList());
        int known = -1;
        while (known < proven.size()) {
            known = proven.size();
            wholes.forEach((part, whole) -> {
                if (proven.contains(names.get(whole))) {
                    prove(List.of(names.get(part)));
                }
            });
            formulas.forEach(this::follow);
        }
        return names.stream()
                .filter(name -> has(name, Summary.SUM) && !proven.contains(name))
                .toList();
    }

    /** The terms of a flow are flows, and so are the moves between two balances, and what is made of flows alone. */
    private void follow(FormFormula formula) {
        Collection<String> terms = formula.inputs().values();
        boolean isAccount =
                has(formula.target(), Summary.LAST) && terms.stream().anyMatch(term -> has(term, Summary.FIRST));
        if (isAccount || (formula.isSum() && proven.contains(formula.target()))) {
            prove(terms);
        } else if (proven.containsAll(terms)) {
            prove(List.of(formula.target()));
        }
    }

    private void prove(Collection<String> some) {
        some.stream().filter(name -> has(name, Summary.SUM)).forEach(proven::add);
    }

    private boolean has(String name, Summary summary) {
        return names.contains(name) && summaries.get(names.indexOf(name)) == summary;
    }
}
