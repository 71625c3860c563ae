package io.landfall.format.value;

import io.landfall.contract.reading.Spelling.Trait;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What may stand beside a number, apart from its sign and currency. Processing reads it only where the layout says so. */
public enum NumberAffix {
    NONE,
    /** As in {@code 123¹⁾}, {@code 45,6*} and {@code 12 [1]}. */
    FOOTNOTE,
    /** As in {@code 90.64 DR}, which is negative. */
    DEBIT,
    CREDIT,
    /** As in {@code 56 \1} and, among figures, {@code 1,234E}. */
    FLAG,
    /** As in {@code 12=50} and {@code 12 € 50}. */
    CENTS,
    /** As in {@code 12-50}, among amounts of money. */
    DASHED_CENTS,
    /** As in {@code 5 h}, among figures. The number's symbol is the unit. */
    UNIT;

    private static final int MAX_LENGTH = 64;
    private static final String RAISED = "[⁰¹²³⁴-⁹]";
    private static final String CLOSED = "⁽?" + RAISED + "{1,2}(?:, ?" + RAISED + "{1,2})*[⁾)]";

    /** Two raised digits alone may be cents. */
    private static final String MARK = "(?:" + CLOSED + "|" + RAISED + "(?!" + RAISED
            + ")|\\*{1,3}+(?!\\*)|[†‡ᵃᵇᶜᵈᵉᵖʳ]|\\[(?:\\d\\d?|[a-z])]|(?<=\\h)\\d\\))";

    private static final Pattern MARKED =
            Pattern.compile("^" + CLOSED + "\\h?|(?<=[\\d%)\\p{Sc}])\\h?" + MARK + "(?:[,;]?\\h?" + MARK + "){0,3}$");

    private static final Pattern POWER = Pattern.compile("-?10" + RAISED);
    private static final Pattern SIDED = Pattern.compile("([^-−–(]*\\d)\\h*(\\p{L}{2,6})\\.?");
    private static final Pattern NUMBERED = Pattern.compile("^\\\\\\d\\d?\\h|(?:,?\\h?\\\\\\d\\d?)+$");
    private static final Pattern LETTERED = Pattern.compile("(?<=\\d)\\h?(?:[EPR]|\\([EPRepr]\\))$");
    private static final Pattern WITH_CENTS = Pattern.compile(
            "([-−]?(?:0|[1-9]\\d*|[1-9]\\d{0,2}(?:[\\h.,']\\d{3})+))\\h?([-=·]|\\p{Sc}|\\p{L}{1,6}\\.?)\\h?(\\d\\d|(?<==)-{0,2})(?:\\h?(\\p{Sc}|\\p{L}{1,6}\\.?))?");

    /** The number in a text that is no plain one. */
    static Optional<WrittenNumber> number(String text) {
        if (text.length() < 2 || text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        if (text.indexOf('\\') >= 0) {
            return without(NUMBERED, text);
        }
        return marked(text).or(() -> withCents(text).filter(number -> number.affix() == CENTS));
    }

    /** The number in a text that is one only in a column of figures. */
    static Optional<WrittenNumber> amongFigures(String text) {
        return text.length() > MAX_LENGTH || !startsAsNumber(text)
                ? Optional.empty()
                : without(LETTERED, text).or(() -> withCents(text)).or(() -> CellUnits.number(text));
    }

    private static boolean startsAsNumber(String text) {
        return text.length() > 1 && Character.isDigit(text.charAt("-−+".indexOf(text.charAt(0)) < 0 ? 0 : 1));
    }

    private static Optional<WrittenNumber> without(Pattern flags, String text) {
        Matcher flag = flags.matcher(text);
        return flag.find()
                ? WrittenNumber.plain(flag.replaceFirst("")).map(number -> number.with(FLAG))
                : Optional.empty();
    }

    private static Optional<WrittenNumber> withCents(String text) {
        Matcher parts = WITH_CENTS.matcher(text);
        if (!startsAsNumber(text) || !parts.matches()) {
            return Optional.empty();
        }
        boolean hasSign = "-=·".contains(parts.group(2));
        String symbol = hasSign ? Objects.requireNonNullElse(parts.group(4), "") : parts.group(2);
        // "12р50" is a code.
        if (!symbol.isEmpty() && (Vocabulary.currency(symbol).isEmpty() || text.matches("\\d+\\p{L}+\\d+"))) {
            return Optional.empty();
        }
        String value = parts.group(1).replace('−', '-').replaceAll("[^-\\d]", "") + "."
                + (parts.group(3).matches("-*") ? "00" : parts.group(3));
        return Optional.of(
                new WrittenNumber(value, value, symbol, parts.group(2).equals("-") ? DASHED_CENTS : CENTS));
    }

    private static Optional<WrittenNumber> marked(String text) {
        if (!mayHaveOne(text)) {
            return Optional.empty();
        }
        Matcher side = SIDED.matcher(text);
        if (side.matches()) {
            boolean isDebit = Vocabulary.is(Meaning.DEBIT, side.group(2));
            return isDebit || Vocabulary.is(Meaning.CREDIT, side.group(2))
                    ? WrittenNumber.plain(side.group(1)).map(number -> number.with(isDebit ? DEBIT : CREDIT))
                    : Optional.empty();
        }
        Matcher mark = MARKED.matcher(text);
        return mark.find() && !POWER.matcher(text).matches()
                ? WrittenNumber.plain(mark.replaceFirst("")).map(number -> number.with(FOOTNOTE))
                : Optional.empty();
    }

    /** Rules out words, dates and times without a pattern. */
    private static boolean mayHaveOne(String text) {
        return Character.getType(text.charAt(0)) == Character.OTHER_NUMBER
                || (!Character.isDigit(text.charAt(text.length() - 1))
                        && (!Character.isLetter(text.charAt(0)) || text.charAt(1) == '$')
                        && text.indexOf(':') < 0);
    }

    /** Whether a column with these traits reads it. */
    boolean isReadBy(List<Trait> traits) {
        return switch (this) {
            case NONE -> true;
            case UNIT -> traits.contains(Trait.UNITS);
            case FOOTNOTE -> traits.contains(Trait.FOOTNOTES);
            case DEBIT, CREDIT -> traits.contains(Trait.SIDES);
            case FLAG -> traits.contains(Trait.FLAGS);
            case CENTS, DASHED_CENTS -> traits.contains(Trait.CENTS);
        };
    }
}
