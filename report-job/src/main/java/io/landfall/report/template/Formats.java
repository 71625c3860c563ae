package io.landfall.report.template;

import io.landfall.contract.message.Message;
import io.landfall.report.document.Cell;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.query.ResultTable;
import io.landfall.report.query.Results;
import io.landfall.report.query.Scope;
import io.landfall.report.query.source.ReportSource;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DecimalStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.UnsupportedTemporalTypeException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How values are written: in the signs of a language, and by the patterns that a form gives to columns. All numbers are
 * rounded here, once, halves away from zero.
 */
public final class Formats {
    private static final int USUAL_DIGITS = 3;

    /** Decimals with more come from a division, and are not meant. */
    private static final int MOST_DIGITS = 6;

    private static final Pattern FRACTION = Pattern.compile("[.,]S+$");

    /** With such a pattern, a duration or a time without a date is written in seconds. */
    private static final Pattern SECONDS = Pattern.compile("0(\\.0+)?");

    private static final String MISSING = "–";

    /** In a pattern: as many decimals as the row's {@code digits}, or else as the value has. */
    private static final String OWN_DIGITS = ".*";

    private final Locale locale;
    private final boolean isRussian;
    private final boolean hasDates;
    private final Map<String, String> patterns;

    /**
     * Formats for a language.
     *
     * @param patterns by the name of a column, alone or with its query
     */
    public Formats(String language, Map<String, String> patterns) {
        this(language, patterns, true);
    }

    private Formats(String language, Map<String, String> patterns, boolean hasDates) {
        this.hasDates = hasDates;
        this.locale = Locale.forLanguageTag(language);
        this.isRussian = language.equals("ru");
        this.patterns = Map.copyOf(patterns);
    }

    /** The formats of a report. A pattern may come from a query: {@code "{{recording.pattern}}"}. */
    public static Formats of(ReportSource source, Results results) {
        Formats plain = new Formats(source.language(), Map.of());
        Map<String, String> patterns = new HashMap<>(source.form().file().formats());
        patterns.replaceAll((column, pattern) -> plain.fill(pattern, new Scope(results::result)));
        return new Formats(source.language(), patterns, results.hasDates());
    }

    /** A value as the reader sees it, and as a workbook keeps it. */
    record Shown(String text, Cell cell) {
        private static Shown text(String text) {
            Cell cell = Cell.text(text);
            return new Shown(cell.shown(), cell);
        }
    }

    /** A text with values in the place of its placeholders. */
    public String fill(String text, Scope scope) {
        return fill(text, scope, value -> value);
    }

    /** The same where some characters of values must be escaped. */
    public String fill(String text, Scope scope, UnaryOperator<String> escape) {
        StringBuilder filled = new StringBuilder();
        int done = 0;
        for (Placeholder place : Placeholder.in(text)) {
            int row = scope.row(place.query(), place.column());
            filled.append(text, done, place.start())
                    .append(escape.apply(
                            of(scope.table(place.query()), row, place.column()).text()));
            done = place.end();
        }
        return filled.append(text.substring(done)).toString();
    }

    /** A value for a cell that has its own format: a number is rounded only if the form has a pattern for it. */
    public Cell unrounded(Placeholder place, Scope scope) {
        ResultTable table = scope.table(place.query());
        int row = scope.row(place.query(), place.column());
        Object value = row < 0 ? null : table.value(row, place.column());
        if (value instanceof LocalTime time) {
            return new Cell.Span(Duration.ofNanos(time.toNanoOfDay()));
        }
        Cell cell = of(table, row, place.column()).cell();
        return cell instanceof Cell.Figure && pattern(table, place.column()).isEmpty()
                ? new Cell.Figure(new BigDecimal(String.valueOf(value)))
                : cell;
    }

    private String pattern(ResultTable table, String column) {
        return patterns.getOrDefault(table.name() + "." + column, patterns.getOrDefault(column, ""));
    }

    /** A time of day as reports write it. */
    public String of(LocalTime time) {
        return other(time, "").text();
    }

    /** A value of a query; a dash if there is none. */
    Shown of(ResultTable table, int row, String column) {
        Object value = row < 0 ? null : table.value(row, column);
        String pattern = pattern(table, column);
        try {
            if (value instanceof Number number) {
                Object digits = table.has("digits") && !column.equals("digits") ? table.value(row, "digits") : null;
                return number(
                        number,
                        pattern,
                        digits instanceof Number given ? Optional.of(given.intValue()) : Optional.empty());
            }
            return other(value, pattern);
        } catch (IllegalArgumentException e) {
            throw new ReportRefusedException(
                    Message.of("report.bad-format")
                            .with("query", table.name())
                            .with("column", column)
                            .with("pattern", pattern)
                            .with("error", e.getMessage()),
                    e);
        }
    }

    private Shown other(@Nullable Object value, String pattern) {
        if (value == null) {
            return new Shown(MISSING, new Cell.Missing());
        }
        if (!hasDates && SECONDS.matcher(pattern).matches()) {
            Object since = value instanceof LocalDateTime time
                    ? Duration.between(LocalDate.EPOCH.atStartOfDay(), time)
                    : value;
            if (since instanceof Duration span) {
                BigDecimal seconds =
                        BigDecimal.valueOf(span.toSeconds()).add(BigDecimal.valueOf(span.toNanosPart(), 9));
                return number(seconds, pattern, Optional.empty());
            }
        }
        if (value instanceof LocalDate day) {
            return new Shown(time(day, pattern, date()), new Cell.Day(day));
        }
        if (value instanceof LocalDateTime moment) {
            if (!hasDates && moment.getYear() <= LocalDate.EPOCH.getYear()) {
                return new Shown(
                        time(moment, pattern, "HH:mm:ss"),
                        new Cell.Span(Duration.between(LocalDate.EPOCH.atStartOfDay(), moment)));
            }
            return new Shown(time(moment, pattern, date() + " HH:mm:ss"), new Cell.DateTime(moment));
        }
        if (value instanceof Instant instant) {
            return other(LocalDateTime.ofInstant(instant, ZoneOffset.UTC), pattern);
        }
        if (value instanceof LocalTime time) {
            return Shown.text(time(time, pattern, "HH:mm:ss"));
        }
        if (value instanceof Duration duration) {
            Cell.Span span = new Cell.Span(duration);
            Matcher fraction = FRACTION.matcher(pattern);
            LocalTime rest = LocalTime.ofNanoOfDay(duration.abs().toNanosPart());
            return new Shown(span.shown() + (fraction.find() ? time(rest, fraction.group(), "") : ""), span);
        }
        if (value instanceof Boolean yes) {
            return Shown.text(isRussian ? (yes ? "да" : "нет") : (yes ? "yes" : "no"));
        }
        return Shown.text(String.valueOf(value));
    }

    private Shown number(Number value, String pattern, Optional<Integer> digits) {
        if (value instanceof Double floating && !Double.isFinite(floating)) {
            return new Shown(MISSING, new Cell.Missing());
        }
        BigDecimal exact = value instanceof BigDecimal decimal ? decimal : new BigDecimal(value.toString());
        if (!pattern.isEmpty()) {
            DecimalFormat format =
                    new DecimalFormat(pattern.replace(OWN_DIGITS, ""), DecimalFormatSymbols.getInstance(locale));
            if (pattern.contains(OWN_DIGITS)) {
                int own = digits.orElse(exact.scale() > MOST_DIGITS ? USUAL_DIGITS : exact.scale());
                format.setMaximumFractionDigits(own);
                format.setMinimumFractionDigits(own);
            }
            BigDecimal rounded = round(exact, format.getMaximumFractionDigits()); // or -0.04 would be -0.0
            return new Shown(format.format(rounded), figure(rounded, value));
        }
        BigDecimal shown = exact;
        boolean isWhole = value instanceof Long || value instanceof Integer;
        if (digits.isPresent() && !isWhole) {
            shown = round(exact, digits.get());
        } else if (value instanceof Double || value instanceof Float || exact.scale() > MOST_DIGITS) {
            shown = round(exact, USUAL_DIGITS).stripTrailingZeros();
            shown = shown.scale() < 0 ? shown.setScale(0) : shown;
        }
        String text = shown.toPlainString();
        return new Shown(isRussian ? text.replace('.', ',') : text, figure(shown, value));
    }

    /** A workbook keeps all digits of a reading. Decimals, such as money, stay as they are shown. */
    private static Cell figure(BigDecimal shown, Number value) {
        return new Cell.Figure(shown, value instanceof Double ? value.doubleValue() : shown.doubleValue());
    }

    private static BigDecimal round(BigDecimal value, int digits) {
        return value.setScale(digits, RoundingMode.HALF_UP);
    }

    private String date() {
        return isRussian ? "dd.MM.uuuu" : "uuuu-MM-dd";
    }

    private String time(TemporalAccessor time, String pattern, String usual) {
        if (!pattern.isEmpty()) {
            try {
                return DateTimeFormatter.ofPattern(pattern, locale).format(time);
            } catch (UnsupportedTemporalTypeException e) {
                return time(time, "", usual); // a day has no hours
            }
        }
        DateTimeFormatterBuilder format = new DateTimeFormatterBuilder().appendPattern(usual);
        if (time.isSupported(ChronoField.MICRO_OF_SECOND)) {
            format.appendFraction(ChronoField.MICRO_OF_SECOND, 0, 6, true);
        }
        return format.toFormatter(locale)
                .withDecimalStyle(DecimalStyle.of(locale))
                .format(time);
    }
}
