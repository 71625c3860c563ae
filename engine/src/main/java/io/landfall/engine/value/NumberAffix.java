package io.landfall.engine.value;

import io.landfall.contract.reading.Spelling.Trait;
import io.landfall.engine.value.Vocabulary.Meaning;
import java.util.List;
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
    CREDIT;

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

    /** The number in a text that is no plain one. */
    static Optional<WrittenNumber> number(String text) {
        if (text.length() < 2 || text.length() > MAX_LENGTH || !mayHaveOne(text)) {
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
        return this == NONE || traits.contains(this == FOOTNOTE ? Trait.FOOTNOTES : Trait.SIDES);
    }
}
