package io.landfall.report.template;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Writes the result of a field as its switches say. It is empty for a switch that only Word can follow, so that Word's result stays. */
final class FieldResults {
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");
    private static final int LETTERS = 26;
    private static final List<Integer> ROMAN_VALUES = List.of(1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1);
    private static final List<String> ROMAN_DIGITS =
            List.of("M", "CM", "D", "CD", "C", "XC", "L", "XL", "X", "IX", "V", "IV", "I");

    private FieldResults() {}

    /**
     * That of {@code SEQ}.
     *
     * @param old Word's result, which shows whether its alphabet is the Latin one
     */
    static Optional<String> ofSequence(FieldCode code, int number, String old) {
        String format = code.format();
        if (code.has('#') || (code.has('h') && format.isEmpty())) {
            return Optional.empty();
        }
        Optional<String> capitals = switch (format.toUpperCase(Locale.ROOT)) {
            case "", "ARABIC" -> Optional.of(Integer.toString(number));
            case "ROMAN" -> Optional.of(roman(number));
            case "ALPHABETIC" ->
                number > 0 && old.matches("[A-Za-z]*") ? Optional.of(letters(number)) : Optional.empty();
            default -> Optional.empty();
        };
        return capitals.map(text -> format.matches("[a-z].*") ? text.toLowerCase(Locale.ROOT) : text);
    }

    /** That of {@code REF}. Other switches ask for the number or the position of a paragraph, and not for the bookmark's text. */
    static Optional<String> ofReference(FieldCode code, String text) {
        if (!code.hasOnly("h*#")) {
            return Optional.empty();
        }
        if (code.has('#')) {
            return code.value('#').flatMap(picture -> numberIn(text, picture));
        }
        return switch (code.format().toUpperCase(Locale.ROOT)) {
            case "" -> Optional.of(text);
            case "LOWER" -> Optional.of(text.toLowerCase(Locale.ROOT));
            case "UPPER" -> Optional.of(text.toUpperCase(Locale.ROOT));
            default -> Optional.empty();
        };
    }

    /** {@code \# 0} makes "3" of "Table 3", and {@code \# 0.0} makes "2.1" of "Table 2.1". */
    private static Optional<String> numberIn(String text, String picture) {
        List<String> numbers =
                NUMBER.matcher(text).results().map(MatchResult::group).toList();
        return numbers.stream()
                .filter(number -> numbers.size() == 1
                        && number.replaceFirst("\\d+", "0")
                                .replaceAll("\\d", "0")
                                .equals(picture))
                .findFirst();
    }

    /** After Z, Word goes on with AA and BB. */
    private static String letters(int number) {
        return Character.toString('A' + (number - 1) % LETTERS).repeat((number - 1) / LETTERS + 1);
    }

    private static String roman(int number) {
        StringBuilder text = new StringBuilder();
        int rest = number;
        for (int i = 0; i < ROMAN_VALUES.size(); i++) {
            text.append(ROMAN_DIGITS.get(i).repeat(rest / ROMAN_VALUES.get(i)));
            rest %= ROMAN_VALUES.get(i);
        }
        return text.toString();
    }
}
