package io.landfall.bot.page.rows;

import io.landfall.bot.state.selection.RowFilter;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.selection.SelectionException;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.text.Texts;
import io.landfall.publish.targets.StoredText;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns what people search for into SQL. Their text gets there only through {@link #literal}, or as a parsed number or time. */
final class Conditions {
    private static final int MAX_SEARCH_LENGTH = 200;
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,40}(\\.\\d{1,40})?([eE][-+]?\\d{1,2})?");

    private Conditions() {}

    /** Totals repeat and nest their conditions, so these have no parameters. The result is the same under any setting of the server. */
    static String literal(String text) {
        return "E'" + StoredText.withoutNul(text).replace("\\", "\\\\").replace("'", "''") + "'";
    }

    static String oneOf(String term, List<String> texts) {
        return texts.isEmpty()
                ? "false"
                : texts.stream().map(Conditions::literal).collect(Collectors.joining(", ", term + " IN (", ")"));
    }

    /** A term that has other words for some values, and is {@code otherwise} for the rest. */
    static String reworded(String term, List<String> values, UnaryOperator<String> words, String otherwise) {
        String cases = values.stream()
                .filter(value -> !words.apply(value).equals(value))
                .map(value -> " WHEN " + literal(value) + " THEN " + literal(words.apply(value)))
                .collect(Collectors.joining());
        return cases.isEmpty() ? otherwise : "CASE " + term + cases + " ELSE " + otherwise + " END";
    }

    /** Each word is part of some cell. */
    static String search(List<GridColumn> columns, String words) {
        checkLength(words);
        return Stream.of(words.replaceAll("[\\h\\s]+", " ").strip().split(" ", -1))
                .distinct()
                .map(word ->
                        columns.stream().map(column -> has(column, word)).collect(Collectors.joining(" OR ", "(", ")")))
                .collect(Collectors.joining(" AND "));
    }

    private static void checkLength(String text) {
        if (text.length() > MAX_SEARCH_LENGTH) {
            throw new SelectionException("grid.wrong.long", Integer.toString(MAX_SEARCH_LENGTH));
        }
    }

    private static String has(GridColumn column, String part) {
        checkLength(part);
        if (column.shown() == Field.Kind.TEXT) {
            return column.value() + "::text ~ " + literal(anyCase(part));
        }
        return Texts.LANGUAGES.stream()
                .map(language -> TypedValue.stored(column.shown(), part, language))
                .filter(stored -> stored.matches("[-\\d.: ]+"))
                .distinct()
                .map(stored -> "strpos(" + column.value() + "::text, " + literal(stored) + ") > 0")
                .reduce((one, other) -> "(" + one + " OR " + other + ")")
                .orElse("false");
    }

    /** A regular expression. ILIKE would know only Latin letters in a database with the locale C. */
    private static String anyCase(String text) {
        return text.codePoints().mapToObj(Conditions::anyCase).collect(Collectors.joining());
    }

    private static String anyCase(int letter) {
        String own = Character.toString(letter);
        if ("еЕёЁ".contains(own)) {
            return "[еЕёЁ]";
        }
        if (Character.isLetter(letter)) {
            return "[" + own + Character.toString(Character.toLowerCase(letter))
                    + Character.toString(Character.toUpperCase(letter)) + "]";
        }
        return own.matches("\\p{Punct}") ? "\\" + own : own;
    }

    static String filter(GridColumn column, RowFilter filter) {
        return switch (filter.operator()) {
            case HAS -> has(column, filter.value());
            case EQ -> compare(column, " = ", filter.value());
            case NE -> compare(column, " IS DISTINCT FROM ", filter.value());
            case GE -> compare(column, " >= ", filter.value());
            case LE -> compare(column, " <= ", filter.value());
            case EMPTY -> "coalesce(" + column.value() + "::text, '') = ''";
            case FILLED -> column.value() + "::text <> ''";
        };
    }

    private static String compare(GridColumn column, String sign, String value) {
        String term = column.field().term();
        return switch (column.field().kind()) {
            case TEXT -> "coalesce(" + term + ", '')" + sign + literal(value);
            case NUMBER -> term + sign + number(value);
            case TIME -> term + sign + "time '" + time(value) + "'";
            case DATE, TIMESTAMP, INSTANT -> {
                String[] parts = value.split("[ T]", 2);
                LocalDate day = RowSelection.day(parts[0]);
                yield parts.length == 1
                        ? term + "::date" + sign + "date '" + day + "'"
                        : term + sign + "timestamp '" + day + " " + time(parts[1]) + "'";
            }
        };
    }

    private static String number(String value) {
        if (!NUMBER.matcher(value).matches()) {
            throw new SelectionException("grid.wrong.number", value);
        }
        return new BigDecimal(value).toPlainString();
    }

    private static LocalTime time(String value) {
        try {
            return LocalTime.parse(value.replaceFirst("^\\d:", "0$0"));
        } catch (DateTimeParseException e) {
            throw new SelectionException("grid.wrong.time", value);
        }
    }
}
