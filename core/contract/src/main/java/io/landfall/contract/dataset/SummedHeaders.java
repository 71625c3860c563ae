package io.landfall.contract.dataset;

import java.util.List;
import java.util.regex.Pattern;

/** Guesses from its header whether people add up a column of numbers. In doubt they don't: a wrong total is worse than none. */
public final class SummedHeaders {
    /** Amounts, then quantities; a dataset's total is the column with the earliest of these words. */
    private static final List<Pattern> SUMMED = List.of(
            words(
                    "total|amount|sum|revenue|sales|turnover|сумма|выручка|итого|всего|оборот|продажи|\\w*betrag|summe|umsatz"),
            words(
                    "costs?|expenses?|spend(ing)?|income|profit|paid|payments?|стоимость|затраты|расходы|доходы?|прибыль|начислено|оплачено|оплата|kosten"),
            words(
                    "tax|vat|fees?|debit|credit|salary|wages|budget|налог|ндс|дебет|кредит|зарплата|премия|бюджет|себестоимость|приход|расход"
                            + "|руб|rub|usd|eur|gbp|kzt|uah"),
            words(
                    "quantity|qty|count|number of|hours|units|pieces|pcs|sold|orders|visits|visitors|consumption"
                            + "|количество|кол-во|часы|часов|шт|продано|отгружено|выдано|получено|потребление|menge|anzahl|stunden"));

    /** Prices, readings, stocks and codes. */
    private static final Pattern NOT_SUMMED =
            words("price|tariff|reading|balance|stock|temperature|pressure|speed|id|code|no|nr|number|cent(er|re)"
                    + "|цена|тариф|показани[ея]|остаток|сальдо|температура|давление|скорость|код|номер|\\w*preis");

    private static final Pattern STOCK = words("balance|stock|on hand|market value|остаток|остатки|сальдо|bestand");

    private static final Pattern CODE =
            words("(object|row|u)?id|rank|code|no|nr|number(?! of)|^year|^month|код|номер|п/п|^год|^месяц");

    /** These begin an amount or a count, whatever follows. */
    private static final Pattern SURE = words("^(total price|(total )?number of|количество|кол-во)");

    /** Ratios, means and running totals, whatever they are of. "1 USD" heads an exchange rate. */
    private static final Pattern RATIO = Pattern.compile(words(
                            "per|unit|rate|ratio|share|percent|pct|average|avg|mean|min|max|cumulative|running|ytd"
                                    + "|^(1|100) ?(usd|eur|gbp|rub|kzt|uah)"
                                    + "|ставка|курс|доля|процент|коэффициент|средн\\w+|нарастающ\\w+|единиц[ыу]|(за|на) (1|100|ед|шт|кг|час)")
                    .pattern()
            + "|(?<!\\d ?)%|\\b(\\p{L}{2,3}|[лтг])[.³3]?/\\p{L}|\\p{Sc}/|№");

    private static final Pattern BETWEEN_WORDS = Pattern.compile("_|(?<=\\p{Ll})(?=\\p{Lu})");

    private SummedHeaders() {}

    private static Pattern words(String words) {
        return Pattern.compile("(?iuU)\\b(" + words + ")\\b");
    }

    /** Whether it names an amount or a quantity; the unit may follow it. */
    public static boolean isSummed(String header) {
        return rank(header) < SUMMED.size() && !isNeverSummed(header);
    }

    /** Whether it names a price, a ratio, a reading, a stock or a code. An unknown word is neither this nor {@link #isSummed}. */
    public static boolean isNeverSummed(String header) {
        String words = spaced(header);
        return RATIO.matcher(words).find()
                || (!SURE.matcher(words).find() && NOT_SUMMED.matcher(words).find());
    }

    /** Whether it names a stock or a balance, which adds up within one date. */
    public static boolean isStock(String header) {
        String words = spaced(header);
        return STOCK.matcher(words).find()
                && !isNeverSummed(STOCK.matcher(words).replaceAll(""));
    }

    /** Whether it names a quantity rather than money. */
    public static boolean isQuantity(String header) {
        return SUMMED.get(SUMMED.size() - 1).matcher(spaced(header)).find();
    }

    /** Whether it names a code or a serial number, of which not even a mean makes sense. */
    public static boolean isCode(String header) {
        return header.contains("№") || CODE.matcher(spaced(header)).find();
    }

    /** The lower, the likelier the column is its dataset's total. */
    static int rank(String header) {
        String words = spaced(header);
        return (int)
                SUMMED.stream().takeWhile(kind -> !kind.matcher(words).find()).count();
    }

    /** With spaces between the words of {@code unit_price} and {@code unitPrice}. */
    public static String spaced(String header) {
        return BETWEEN_WORDS.matcher(header).replaceAll(" ").strip();
    }
}
