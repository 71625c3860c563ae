package io.landfall.format.value;

import io.landfall.format.value.Vocabulary.Meaning;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The type of a column that has none yet. No one has asked for it, so it must reject no row: it is text unless all values are numbers,
 * or all are dates. It widens from there like any other.
 */
public final class FirstType {
    private static final String TEXT = "string";
    private static final String DECIMAL = "decimal(18,2)";
    private static final Pattern CODE = Pattern.compile("0\\d.*|\\+.*|.*\\d{13}.*|.*\\d[eE].*");
    private static final Pattern LONG_OR_PADDED = Pattern.compile("0\\d+|\\d{16,}");

    private final boolean isCode;
    private final boolean isOfRun;
    private String currency = "";
    private String type = "";

    /** Starts without values, for a table or a recording. */
    public FirstType(String header, boolean isOfRun) {
        this.isCode = Vocabulary.occursIn(Meaning.CODE, header) && !Vocabulary.occursIn(Meaning.MONEY, header);
        this.isOfRun = isOfRun;
    }

    /** Adds a cell without spaces around it. */
    public void add(String text) {
        if (!type.equals(TEXT) && !Vocabulary.isMissing(SpelledValue.unwrapped(text))) {
            String own = isCode ? TEXT : isOfRun && isReading(text) ? "number" : typeOf(text);
            type = type.isEmpty() || type.equals(own) ? own : isNumber(own) && isNumber(type) ? DECIMAL : TEXT;
        }
    }

    /**
     * The type as an edit names it; empty without values.
     *
     * @param sampled whether only head and tail of a file were seen, which say little of the values between them
     */
    public String type(boolean sampled) {
        return sampled && !type.isEmpty() && !isNumber(type) ? TEXT : type;
    }

    private static boolean isNumber(String type) {
        return type.equals("integer") || type.equals("number") || type.equals(DECIMAL);
    }

    /** Channels are doubles, and may have signs and exponents. */
    private static boolean isReading(String text) {
        return !LONG_OR_PADDED.matcher(text).matches()
                && WrittenNumber.of(text)
                        .filter(number -> number.symbol().isEmpty())
                        .isPresent();
    }

    private String typeOf(String text) {
        if (!text.equals(SpelledValue.unwrapped(text))) {
            return TEXT;
        }
        Optional<WrittenNumber> number = WrittenNumber.of(text);
        if (number.isPresent()) {
            return CODE.matcher(text).matches() || !isPlainOrInOneCurrency(number.get())
                    ? TEXT
                    : text.matches(".*[.,=].*") ? DECIMAL : "integer";
        }
        return WrittenTime.of(text)
                .filter(time -> time.date().isPresent() && time.offset().isEmpty())
                .map(time -> time.clockPattern().isEmpty() ? "date" : "timestamp")
                .orElse(TEXT);
    }

    private boolean isPlainOrInOneCurrency(WrittenNumber number) {
        String own = Vocabulary.currency(number.symbol());
        currency = currency.isEmpty() ? own : currency;
        return number.symbol().isEmpty() || (!own.isEmpty() && own.equals(currency));
    }
}
