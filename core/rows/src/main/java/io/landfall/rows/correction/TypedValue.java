package io.landfall.rows.correction;

import io.landfall.contract.dataset.ColumnType;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads numbers, days and times as the speakers of a language type them. */
public final class TypedValue {
    private static final Pattern ENGLISH = Pattern.compile("-?(\\d+|[1-9]\\d{0,2}([, ]\\d{3})+)(\\.\\d+)?");

    /** A point is a decimal sign too, unless it may separate thousands. */
    private static final Pattern RUSSIAN =
            Pattern.compile("(?!-?[1-9]\\d{0,2}\\.\\d{3}$)-?(\\d+|[1-9]\\d{0,2}( \\d{3})+)([.,]\\d+)?");

    private static final Pattern DAY_WITH_DOTS = Pattern.compile("^(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4})");
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("uuuu-M-d", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);

    private TypedValue() {}

    /** The plain value; empty if the language does not write a value of this type so. */
    public static Optional<String> of(String typed, ColumnType type, String language) {
        String text = typed.replaceAll("\\h", " ").replace('−', '-').strip();
        boolean isRussian = language.equals("ru");
        if (type.isNumber()) {
            return Optional.of(text)
                    .filter((isRussian ? RUSSIAN : ENGLISH).asMatchPredicate())
                    .map(number -> number.replace(" ", "").replace(",", isRussian ? "." : ""));
        }
        String[] parts = DAY_WITH_DOTS.matcher(text).replaceFirst("$3-$2-$1").split(" +|T", 2);
        try {
            if (type instanceof ColumnType.Timestamp) {
                return Optional.of(LocalDate.parse(parts[0], DAY)
                        .atTime(parts.length == 1 ? LocalTime.MIDNIGHT : time(parts[1]))
                        .toString());
            }
            if (type instanceof ColumnType.Date && parts.length == 1) {
                return Optional.of(LocalDate.parse(parts[0], DAY).toString());
            }
            return type instanceof ColumnType.Time ? Optional.of(time(text).toString()) : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Whether files differ in what they mean by a text. */
    public static boolean isAmbiguous(String typed, ColumnType type) {
        return !(type instanceof ColumnType.Text)
                && typed.strip().matches("-?\\d+[.,]\\d{3}|\\d\\d?[./-]\\d\\d?[./-]\\d.*");
    }

    private static LocalTime time(String text) {
        return LocalTime.parse(text.replace(',', '.').replaceFirst("^\\d:", "0$0"));
    }
}
