package io.landfall.format.value;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A column of text of which most cells are mainly a figure or a date, and which is no code.
 *
 * @param example the index of such a cell
 * @param isOnPurpose whether a type would lose something, as with bounds, or several units or currencies
 */
public record ValuesInText(int example, boolean isOnPurpose) {
    private static final int MIN_CELLS = 3;
    private static final int MAX_LENGTH = 64;
    private static final String YEAR = "(?:19|20)\\d\\d";
    private static final String CLOCK = "(?:\\d\\d?\\D\\d\\d(?:\\D\\d\\d(?:[.,:]\\d+)?)?)";
    private static final String WHOLE = "[1-9]\\d{0,2}(?:[.,'’\\h]\\d{3})++";
    private static final String FRACTION = "(?:" + WHOLE + "|0|[1-9]\\d{0,14})[.,=·]\\d++";

    /** Letters directly before digits make a code, such as {@code E11.9}. */
    private static final String BEFORE = "(?:[^\\d\\p{L}]{0,3}|\\D{1,5}[\\h\\p{Sc}])";

    /** A kind of something, as in {@code Cost Element} and {@code Вид оплаты}, although the other word may name an amount. */
    private static final Pattern CLASS = Pattern.compile(
            "(?U)\\w+ (element|type|kind|category|cent(er|re)|code)|(вид|тип|элемент|статья|код) \\w+|kosten(art|stelle)");

    private static final Pattern FIGURE = Pattern.compile(BEFORE + "(?:" + FRACTION + "|" + WHOLE + ")\\D{0,8}");
    private static final Pattern AMOUNT =
            Pattern.compile(BEFORE + "(?:0|[1-9][\\d\\h]{0,11})(?:\\D{1,8}\\d\\d)?\\D{0,8}");
    private static final Pattern DATE = Pattern.compile(
            "(?:\\D{0,11}\\s)?(?:" + CLOCK + "\\D{1,5})?(?:\\d\\d?(\\W{1,2})\\d\\d?\\1" + YEAR + "|" + YEAR
                    + "(\\W{1,2})\\d\\d?\\2\\d\\d?|\\d\\d?\\.?[- ](?:de )?\\p{L}{3,12}\\.?[- ](?:de )?" + YEAR + "|"
                    + YEAR + "\\. \\p{L}{3,12}\\.? \\d\\d?)(?:\\D{1,5}" + CLOCK + ")?(?:[\\s.,(]\\D{0,14})?");
    private static final Pattern TIME =
            Pattern.compile("(?=.*" + YEAR + ")(?!.*\\d{4}.*\\d{4})(?:\\d{1,4}\\D{1,2}){2,6}\\d{1,4}\\D?");
    private static final Pattern FLAGGED = Pattern.compile("-?\\d[\\d.,]*+ ?[bdeprsu*†]{1,3}");
    /** Such as a band of salaries, a month or a tax year. */
    private static final Pattern RANGE = Pattern.compile("\\d+ ?[-–/] ?\\d+");

    /** An item of an outline, such as "2.1 Paint". */
    private static final Pattern NUMBERED = Pattern.compile("\\d\\d?\\.\\d\\d?\\.? \\p{Lu}\\p{Ll}{2}.*");

    private static final Pattern BOUND = Pattern.compile("[<>≤≥]=? ?-?\\d[\\d.,]*");

    /** Examines cells without spaces around them. */
    public static Optional<ValuesInText> in(String header, List<String> cells) {
        int[] filled = IntStream.range(0, cells.size())
                .filter(cell -> !Vocabulary.isMissing(cells.get(cell)))
                .toArray();
        if (filled.length < MIN_CELLS
                || 2
                                * IntStream.of(filled)
                                        .filter(cell -> mayBeValue(cells.get(cell)))
                                        .count()
                        <= filled.length) {
            return Optional.empty();
        }
        boolean isAmount = Vocabulary.occursIn(Meaning.MONEY, header) || SummedHeaders.isSummed(header);
        if (namesClass(header)
                || Stream.of(Meaning.CODE, Meaning.DOTTED_CODE, Meaning.ITEM, Meaning.KEY)
                        .anyMatch(code -> Vocabulary.occursIn(code, header))) {
            return Optional.empty();
        }
        boolean isTime = Vocabulary.occursIn(Meaning.TIME, header);
        boolean isOnPurpose = IntStream.of(filled).mapToObj(cells::get).anyMatch(ValuesInText::saysMore);
        int[] values = IntStream.of(filled)
                .filter(cell -> isValue(cells.get(cell), isAmount, isTime, isOnPurpose))
                .toArray();
        return 2 * values.length > filled.length
                ? Optional.of(new ValuesInText(values[0], isOnPurpose))
                : Optional.empty();
    }

    /** Whether a header names a kind of something, so that its numbers are codes. */
    public static boolean namesClass(String header) {
        return CLASS.matcher(Vocabulary.wordsOf(header)).matches();
    }

    private static boolean mayBeValue(String text) {
        return text.length() <= MAX_LENGTH && text.chars().anyMatch(Character::isDigit);
    }

    /** A whole number alone is often a code, or the number of a house. */
    private static boolean isValue(String text, boolean isAmount, boolean isTime, boolean countsWhole) {
        return mayBeValue(text)
                && !text.startsWith("=\"")
                && !RANGE.matcher(text).matches()
                && (isAmount || !NUMBERED.matcher(text).matches())
                && !text.matches("\\d+(?:\\.\\d+){3}")
                && (FIGURE.matcher(text).matches()
                        || ((isAmount || (countsWhole && !Character.isLetter(text.charAt(0))))
                                && AMOUNT.matcher(text).matches())
                        || DATE.matcher(text).matches()
                        || (isTime && TIME.matcher(text).matches()));
    }

    private static boolean saysMore(String text) {
        return isQualified(text)
                || WrittenNumber.amongFigures(text)
                        .filter(number -> number.affix() == NumberAffix.UNIT
                                ? CellUnits.isKnown(number.symbol())
                                : number.affix() == NumberAffix.FOOTNOTE
                                        || !number.symbol().isEmpty())
                        .isPresent();
    }

    /** Whether a number is only a bound, or has a flag by which statistics mark it as provisional, estimated and the like. */
    public static boolean isQualified(String text) {
        return BOUND.matcher(text).matches() || FLAGGED.matcher(text).matches();
    }
}
