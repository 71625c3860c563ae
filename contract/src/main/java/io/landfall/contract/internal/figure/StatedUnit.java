package io.landfall.contract.internal.figure;

import io.landfall.contract.dataset.DatasetContract;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The scale and the currency that a text names. Each is a key that all its spellings share, or empty. */
public record StatedUnit(String text, String scale, String currency) {
    private static final List<Pattern> SCALES = words("thousands?|000s?|тыс|тысяч\\p{L}*|tsd|tausend|[tk]eur"
            + " millions?|mln|млн|миллион\\p{L}*|mio|millionen billions?|bn|млрд|миллиард\\p{L}*|mrd|milliarden");
    private static final List<Pattern> CURRENCIES = words("RU[BR]|₽|руб|рубл\\p{L}+|ro?ubles [tk]?EUR|€|euros?|евро"
            + " GBP|£ JPY|¥ KZT|₸|тг|тенге UAH|₴|грн INR|₹ PLN|zł CNY CHF BYN CAD AUD BRL NZD HKD SGD MXN CZK HUF"
            + " DKK KRW ILS ZAR USD|(us)?\\$|dollars|долл\\p{L}*");

    private static List<Pattern> words(String entries) {
        return Stream.of(entries.split(" ", -1))
                .map(entry -> Pattern.compile("(?iu)(?<![\\p{L}\\d])(" + entry + ")(?!\\p{L})"))
                .toList();
    }

    private static String find(List<Pattern> entries, String text) {
        return entries.stream()
                .filter(entry -> entry.matcher(text).find())
                .map(Pattern::pattern)
                .findFirst()
                .orElse("");
    }

    private static StatedUnit read(String text) {
        return new StatedUnit(text, find(SCALES, text), find(CURRENCIES, text));
    }

    /** Empty if a head names neither. */
    public static Optional<StatedUnit> in(String head) {
        return Optional.of(read(head)).filter(unit -> !unit.isPlain());
    }

    /** That of a column, or else that above its table. */
    public static Optional<StatedUnit> of(DatasetContract contract, String column) {
        Optional<StatedUnit> above = contract.reading().titleUnit().map(StatedUnit::read);
        return in(contract.columns().get(contract.indexOf(column)).titleWithUnit())
                .map(unit -> unit.currency.isEmpty() && above.isPresent()
                        ? new StatedUnit(unit.text, unit.scale, above.get().currency)
                        : unit)
                .or(() -> above);
    }

    private boolean isPlain() {
        return scale.isEmpty() && currency.isEmpty();
    }

    /** Money may stand beside a plain quantity, as in thousands of euros for a tonne. */
    public boolean differsFrom(StatedUnit other) {
        if (currency.isEmpty() != other.currency.isEmpty()) {
            return !isPlain() && !other.isPlain() && !scale.equals(other.scale);
        }
        return !scale.equals(other.scale) || !currency.equals(other.currency);
    }
}
