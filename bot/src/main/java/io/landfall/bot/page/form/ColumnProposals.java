package io.landfall.bot.page.form;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.totals.figure.FormColumns;
import io.landfall.totals.figure.StatedUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proposes a figure for a column of an empty workbook, by the words of its head. A person confirms it. */
final class ColumnProposals {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+|%");
    private static final Pattern FILLER = Pattern.compile(
            "за|на|в|к|с|от|по|всего|тыс|млн|руб|период\\p{L}*|отчетн\\p{L}*|месяц|квартал|for|the|of|to|in|vs|this|period|month|quarter|full");
    private static final String PLAN = "plan";
    private static final String ACTUAL = "actual";
    private static final String DEVIATION = "deviation";
    private static final String SHARE = "%";
    private static final Map<String, String> SYNONYMS = Map.of(
            PLAN,
            "план.*|бюджет.*|утвержден.*|plan(ned)?|budget.*|target",
            ACTUAL,
            "факт.*|исполнено|actuals?|fact",
            DEVIATION,
            "откл.*|разниц.*|var|variance|deviation|difference",
            SHARE,
            "процент.*|вып|выполнени.*|исп|percent.*|achieved",
            "year",
            "год|года|годов.*|annual|yearly");
    private static final int STEM_LENGTH = 5;

    /** A figure to choose, with its name for people. */
    private record Offer(String name, String formula, Optional<StatedUnit> unit) {
        boolean contradicts(String head) {
            return (!periods(head).isEmpty()
                            && !periods(name).isEmpty()
                            && !periods(head).equals(periods(name)))
                    || StatedUnit.in(head)
                            .flatMap(wanted -> unit.filter(wanted::differsFrom))
                            .isPresent();
        }
    }

    private final List<Offer> own = new ArrayList<>();
    private final List<Offer> ofOthers = new ArrayList<>();
    private final List<Offer> totalsOfOthers = new ArrayList<>();

    /** Takes the other datasets that the person may see. */
    ColumnProposals(DatasetContract contract, List<DatasetContract> others) {
        FormColumns.totalsOf(contract)
                .forEach((column, formula) ->
                        own.add(new Offer(contract.titleOf(column), formula, StatedUnit.of(contract, column))));
        contract.overview()
                .summaries()
                .figures()
                .forEach(named -> own.add(
                        new Offer(named.name(), FormulaText.bracketed(named.name()), StatedUnit.in(named.name()))));
        for (DatasetContract other : others) {
            Set<String> columns = FormColumns.totalsOf(other).keySet();
            for (String column : columns) {
                String formula = "SUM(" + FormulaText.bracketed(other.title()) + "!"
                        + FormulaText.bracketed(other.formulaNames().spelling(column)) + ")";
                Offer offer =
                        new Offer(other.title() + ": " + other.titleOf(column), formula, StatedUnit.of(other, column));
                if (TotalRules.of(other).form().isPresent() || sharesLines(contract, other)) {
                    ofOthers.add(offer);
                    if (columns.size() == 1 || other.titleOf(column).matches("(?iu)итого|всего|total")) {
                        totalsOfOthers.add(offer);
                    }
                }
            }
        }
    }

    private static boolean sharesLines(DatasetContract contract, DatasetContract other) {
        return TotalRules.of(contract).form().stream()
                .flatMap(form -> form.by().stream())
                .anyMatch(name -> other.indexOf(name) >= 0);
    }

    /** The formulas to choose from. */
    List<String> offers() {
        return Stream.concat(own.stream(), ofOthers.stream())
                .map(Offer::formula)
                .toList();
    }

    /** Empty also if the head has another period or unit than the figure, or than another head that would get the same figure. */
    String of(FormColumns.Choice column, List<FormColumns.Choice> all) {
        String figure = byWords(column);
        Stream<Offer> used =
                Stream.concat(own.stream(), ofOthers.stream()).filter(offer -> figure.contains(offer.formula()));
        Stream<Offer> alike = all.stream()
                .filter(other -> words(other.head()).equals(words(column.head())) && !other.hasFormulas())
                .map(other -> new Offer(other.head(), figure, StatedUnit.in(other.head())));
        return Stream.concat(used, alike).anyMatch(offer -> offer.contradicts(column.head())) ? "" : figure;
    }

    private static List<String> periods(String head) {
        return Stream.of("месяц|month", "квартал|quarter")
                .filter(period -> head.matches("(?ius).*(" + period + ").*"))
                .toList();
    }

    /** Empty if nothing fits, or if the workbook calculates the column. */
    private String byWords(FormColumns.Choice column) {
        Set<String> words = words(column.head());
        if (column.hasFormulas() || words.isEmpty()) {
            return "";
        }
        return comparison(words, column.showsPercent()).or(() -> plain(words)).orElse("");
    }

    /** The other words of the head say which plan is meant, as in "% of the year's plan". */
    private Optional<String> comparison(Set<String> words, boolean showsPercent) {
        if (!words.contains(SHARE) && !words.contains(DEVIATION)) {
            return Optional.empty();
        }
        String percent = showsPercent ? "" : " * 100";
        return plain(about(PLAN, words))
                .flatMap(plan -> best(own, about(ACTUAL, words)).map(actual -> {
                    if (!words.contains(DEVIATION)) {
                        return actual + " / " + plan + percent;
                    }
                    return words.contains(SHARE) || showsPercent
                            ? "(" + actual + " / " + plan + " - 1)" + percent
                            : actual + " - " + plan;
                }));
    }

    private static Set<String> about(String subject, Set<String> words) {
        Set<String> wanted = new HashSet<>(words);
        wanted.removeAll(List.of(SHARE, DEVIATION, PLAN, ACTUAL));
        wanted.add(subject);
        return wanted;
    }

    /** "The year's plan" is not "the plan for the year to date", although that has its words. */
    private Optional<String> plain(Set<String> words) {
        List<Offer> fitting = own.stream()
                .filter(offer -> !words.contains("year") || words(offer.name()).equals(words))
                .toList();
        return best(fitting, words).or(() -> best(totalsOfOthers, words)).or(() -> best(ofOthers, words));
    }

    /** The only one that has all the words and the fewest others. */
    private static Optional<String> best(List<Offer> offers, Set<String> words) {
        Map<Integer, List<Offer>> bySize = offers.stream()
                .filter(offer -> words(offer.name()).containsAll(words))
                .collect(Collectors.groupingBy(offer -> words(offer.name()).size(), TreeMap::new, Collectors.toList()));
        return bySize.values().stream()
                .findFirst()
                .filter(best -> best.size() == 1)
                .map(best -> best.get(0).formula());
    }

    private static Set<String> words(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT).replace('ё', 'е'))
                .results()
                .map(MatchResult::group)
                .filter(FILLER.asMatchPredicate().negate())
                .map(word -> SYNONYMS.entrySet().stream()
                        .filter(synonym -> word.matches(synonym.getValue()))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(word.substring(0, Math.min(word.length(), STEM_LENGTH))))
                .collect(Collectors.toSet());
    }
}
