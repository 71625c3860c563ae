package io.landfall.drafting.value;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the header of a column of numbers says about adding it up. A header may have its unit at the end. */
public final class AmountHeaders {
    /** Units of what accumulates. */
    private static final Pattern ADDITIVE = Pattern.compile("(?iuU)[kmg]?wh|t|l|m[3³]|h|pcs|[км]?вт.?ч|т|л|м[3³]|ч");

    /** The words for which {@link SummedHeaders} never adds up a running total. */
    private static final Pattern RUNNING = Pattern.compile("(?iuU)\\b(cumulative|running|ytd|нарастающ\\w+)\\b");

    private static final Pattern PRICE = Pattern.compile("(?iuU)\\b(price|цена|\\w*preis)\\b");

    private AmountHeaders() {}

    /** The columns that may be amounts, if a table has no total: people choose among them. Otherwise there are none. */
    public static List<String> candidates(DatasetContract contract) {
        TotalRules rules = TotalRules.of(contract);
        if (!rules.measures().isEmpty()
                || rules.form().isPresent()
                || Recording.of(contract).isPresent()) {
            return List.of();
        }
        boolean addsLevels = rules.isSnapshots() || rules.time().isEmpty();
        List<String> key =
                contract.fileRules().keys().stream().flatMap(List::stream).toList();
        return OverviewColumns.numbers(contract.columns()).stream()
                .filter(column -> !key.contains(column.name()))
                .filter(column -> {
                    String unit = column.unit().orElse("");
                    String header = column.title() + " " + unit;
                    return !namesNoAmount(header)
                            && !namesCodeOrReading(column.title())
                            && (addsLevels || !isLevel(header))
                            && (unit.isBlank() || isAdditive(unit) || !Vocabulary.isUnit(unit));
                })
                .map(Column::name)
                .toList();
    }

    public static boolean isAdditive(String unit) {
        return ADDITIVE.matcher(unit).matches() || !Vocabulary.currency(unit).isEmpty();
    }

    /** Whether it names a currency by its code or sign, as in "Net CZK". */
    public static boolean hasCurrency(String header) {
        return Stream.of(header.split("[^\\p{L}\\p{Sc}]+", -1))
                .anyMatch(word -> !Vocabulary.currency(word).isEmpty());
    }

    /** Whether it names a price, a ratio or an id. Stocks and running totals are amounts, although not of a period. */
    public static boolean namesNoAmount(String header) {
        String rest = RUNNING.matcher(SummedHeaders.spaced(header)).replaceAll("");
        return SummedHeaders.isNeverSummed(rest) && !SummedHeaders.isStock(rest);
    }

    /** The same without the word "price", as for "Extended price". */
    public static boolean namesNoAmountBesidePrice(String header) {
        return namesNoAmount(PRICE.matcher(SummedHeaders.spaced(header)).replaceAll(""));
    }

    /** "Year to date" is no year. */
    public static boolean isCode(String header) {
        return SummedHeaders.isCode(header) && !isRunning(header);
    }

    public static boolean namesCodeOrReading(String header) {
        return isCode(header)
                || Stream.of(Meaning.MEASURED, Meaning.COORDINATE).anyMatch(kind -> Vocabulary.occursIn(kind, header));
    }

    /** Whether it is as of a date, and so does not add up over time. */
    public static boolean isLevel(String header) {
        return isStock(header) || isRunning(header);
    }

    public static boolean isStock(String header) {
        return SummedHeaders.isStock(header) || Vocabulary.occursIn(Meaning.STOCK, header);
    }

    public static boolean isRunning(String header) {
        return Vocabulary.occursIn(Meaning.YEAR_TO_DATE, header) || Vocabulary.occursIn(Meaning.CUMULATIVE, header);
    }

    /** "VAT amount" is one, and "Amount with VAT" is none. */
    public static boolean isSideAmount(String header) {
        return Vocabulary.occursIn(Meaning.SIDE_AMOUNT, header) && !Vocabulary.occursIn(Meaning.INCLUSION, header);
    }

    /** Whether it has two words, and the second names a kind of code, as in "Sales order". "Total invoice" is an amount. */
    public static boolean endsAsCode(String header) {
        String[] words = Vocabulary.wordsOf(header).split(" ", -1);
        return words.length == 2
                && Vocabulary.is(Meaning.CLASSIFIER, words[1])
                && !Vocabulary.is(Meaning.AMOUNT, words[0]);
    }
}
