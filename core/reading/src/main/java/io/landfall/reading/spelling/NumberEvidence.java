package io.landfall.reading.spelling;

import io.landfall.format.value.NumberAffix;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenNumber;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the numbers of a column show of their spelling. */
public final class NumberEvidence {
    private final Map<String, Long> currencies = new TreeMap<>();
    private final Map<NumberAffix, Long> affixes = new HashMap<>();
    private long all;
    private long plain;
    private boolean hasLongFigures;
    private String unit = "";
    private long points;
    private long hundreds;
    private long ambiguousCount;
    private long commas;
    private String ambiguous = "";
    private String percent = "";

    public void add(WrittenNumber number, String text) {
        if (number.affix() != NumberAffix.NONE) {
            affixes.merge(number.affix(), 1L, Long::sum);
        } else if (plain > 0 || number.value(".").orElseThrow().signum() != 0) {
            plain++;
        }
        all++;
        hasLongFigures |= text.length() > 2;
        points += number.withComma().isEmpty() ? 1 : 0;
        commas += number.withPoint().isEmpty() ? 1 : 0;
        hundreds += text.length() == 3 && number.withPoint().equals(number.withComma()) && text.charAt(0) > '0' ? 1 : 0;
        ambiguousCount += number.isAmbiguous() ? 1 : 0;
        if (ambiguous.isEmpty() && number.isAmbiguous()) {
            ambiguous = text;
        }
        if (number.isPercent()) {
            percent = percent.isEmpty() ? text : percent;
        } else if (number.affix() == NumberAffix.UNIT) {
            unit = unit.isEmpty() ? number.symbol() : unit;
        } else if (!number.symbol().isEmpty()) {
            currencies.merge(Vocabulary.currency(number.symbol()), 1L, Long::sum);
        }
    }

    /** Adds the currencies and the unit of the same column in another file, whose spelling may differ. */
    public void addCurrencies(NumberEvidence other) {
        other.currencies.forEach((currency, count) -> currencies.merge(currency, count, Long::sum));
        unit = unit.isEmpty() ? other.unit : unit;
    }

    /** The unit that follows the first number with one; empty if there is none. */
    public String unit() {
        return unit;
    }

    /** Whether a number has a fraction or three digits. */
    public boolean hasLongFigures() {
        return hasLongFigures;
    }

    /** Whether cents follow another sign than point or comma. Among plain numbers, {@code 10-20} is a range. */
    boolean hasOtherSignBeforeCents() {
        long dashed = affixes.getOrDefault(NumberAffix.DASHED_CENTS, 0L);
        return dashed == 0 ? has(NumberAffix.CENTS) : 2 * dashed > all;
    }

    /** The decimal separator that nearly all clear values have; empty if there is none. */
    public String decimal() {
        return points > 10 * commas ? "." : commas > 10 * points ? "," : "";
    }

    boolean has(NumberAffix affix) {
        return affixes.containsKey(affix);
    }

    /** Beside credits, an amount without a side may be of either. */
    public boolean hasUnclearSides() {
        return plain > 0 && has(NumberAffix.CREDIT);
    }

    /** Marks on nearly all numbers are no footnotes, but a part of the values, as the stars of hotels are. */
    public boolean isMostlyMarked() {
        return affixes.getOrDefault(NumberAffix.FOOTNOTE, 0L) > 3 * plain;
    }

    /** Whether values such as {@code 1,416} stand beside whole hundreds, as they do if the separator parts thousands. */
    boolean goesOnFromHundreds() {
        return hundreds > 1 && ambiguousCount > 1 && ambiguous.contains(",");
    }

    /** The same with a point, as in {@code 1.416}; fractions would not all have three digits or none. */
    boolean hasPointsBesideWholes(int least) {
        return ambiguous.contains(".")
                && ambiguousCount >= least
                && all - ambiguousCount >= least
                && points + commas == 0;
    }

    /** Whether both separators are common. */
    boolean isMixed() {
        return points + commas > 0 && decimal().isEmpty();
    }

    /** The first value that each separator reads in another way; empty if there is none. */
    public String ambiguous() {
        return ambiguous;
    }

    /** The first value with a percent sign; empty if there is none. */
    public String percent() {
        return percent;
    }

    /** The ISO codes of the currencies, the most frequent first. */
    public List<String> currencies() {
        return currencies.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }
}
