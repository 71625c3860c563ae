package io.landfall.totals.mark;

import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A format code of Excel, in English or Russian, such as {@code 0,00} or {@code hh:mm:ss}. The decimal sign that it writes is
 * that of the form's language. As in Excel, the last digit of the seconds is rounded, and minutes and hours are not.
 */
public record MarkFormat(String code) {

    private static final Pattern NUMBER = Pattern.compile(
            "(?<groups>#[ ,]##0|#*)(?<whole>0{0,12})(?:[.,](?<decimals>0{1,12}#{0,12}|#{1,12}))?(?<power>[EЕ]\\+0{1,3})?(?<percent> ?%)?");
    private static final Pattern PART = Pattern.compile("yyyy|yy|m{1,4}|dd?|hh?|ss?(?:[.,]0{1,6})?|[ .,:/-]");
    private static final String RUSSIAN = "гмдчсc";
    private static final String ENGLISH = "ymdhss";

    /** Throws a {@link FormulaException} for an unknown code. */
    public MarkFormat {
        boolean isTime = code.chars().anyMatch(Character::isLetter)
                && String.join("", parts(code)).length() == code.length();
        if (!isTime && !(NUMBER.matcher(code).matches() && code.matches("[#0].*"))) {
            throw new FormulaException(Message.of("own-form.format").with("code", code));
        }
    }

    private static List<String> parts(String code) {
        String english = code.toLowerCase(Locale.ROOT);
        for (int i = 0; i < RUSSIAN.length(); i++) {
            english = english.replace(RUSSIAN.charAt(i), ENGLISH.charAt(i));
        }
        return PART.matcher(english).results().map(MatchResult::group).toList();
    }

    /** Writes a number, a day or a time. In a code of times, a number counts seconds. Empty if the code does not fit the value. */
    public Optional<String> write(Object given, String language) {
        Object value = given instanceof String || given instanceof Integer ? read(given.toString()) : given;
        Locale locale = Locale.forLanguageTag(language);
        Matcher number = NUMBER.matcher(code);
        if (number.matches()) {
            return value instanceof BigDecimal exact ? Optional.of(number(exact, number, locale)) : Optional.empty();
        }
        List<String> parts = parts(code);
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < parts.size(); at++) {
            Optional<String> part =
                    isOfClock(parts, at) ? clock(value, parts, at, locale) : calendar(value, parts, at, locale);
            if (part.isEmpty()) {
                return part;
            }
            text.append(part.get());
        }
        boolean isNegative =
                value instanceof BigDecimal seconds && rounded(seconds, parts).signum() < 0;
        return Optional.of((isNegative ? "-" : "") + text);
    }

    /** Parameters and the keys of groups are texts. */
    private static Object read(String text) {
        if (text.matches("-?\\d{1,30}([.,]\\d{1,30})?")) {
            return new BigDecimal(text.replace(',', '.'));
        }
        try {
            return LocalDate.parse(text.replaceFirst("^(\\d\\d)\\.(\\d\\d)\\.(\\d{4})$", "$3-$2-$1"));
        } catch (DateTimeParseException e) { // no code fits any other text
            return text;
        }
    }

    private static String number(BigDecimal value, Matcher code, Locale locale) {
        boolean hasGroups = code.group("groups").endsWith("0");
        String decimals = code.group("decimals") == null ? "" : code.group("decimals");
        String power =
                code.group("power") == null ? "" : "E" + code.group("power").substring(2);
        String percent = code.group("percent") == null ? "" : code.group("percent");
        String whole = hasGroups ? "#,##0" : code.group("whole").isEmpty() ? "0" : code.group("whole");
        DecimalFormat format = new DecimalFormat(
                whole + (decimals.isEmpty() ? "" : "." + decimals) + power, DecimalFormatSymbols.getInstance(locale));
        format.setRoundingMode(RoundingMode.HALF_UP);
        BigDecimal scaled = percent.isEmpty() ? value : value.movePointRight(2);
        // Rounded first, or -0.04 would be -0.0.
        String text =
                format.format(power.isEmpty() ? scaled.setScale(decimals.length(), RoundingMode.HALF_UP) : scaled);
        return text.replaceFirst("E(?=\\d)", "E+") + percent;
    }

    /** The letter m means minutes after hours or before seconds, and months elsewhere. */
    private static boolean isOfClock(List<String> parts, int at) {
        String part = parts.get(at);
        if (!part.matches("mm?")) {
            return part.matches("[hs].*");
        }
        return String.join("", parts.subList(0, at)).matches(".*h\\W*")
                || String.join("", parts.subList(at + 1, parts.size())).matches("\\W*s.*");
    }

    private static int decimals(List<String> parts) {
        return (int) String.join("", parts).chars().filter(sign -> sign == '0').count();
    }

    private static BigDecimal rounded(BigDecimal seconds, List<String> parts) {
        return seconds.setScale(decimals(parts), RoundingMode.HALF_UP);
    }

    private static Optional<LocalDateTime> rounded(Object value, List<String> parts) {
        Object dated = value instanceof LocalTime time ? time.atDate(LocalDate.EPOCH) : value;
        if (!(dated instanceof LocalDateTime time)) {
            return Optional.empty();
        }
        BigDecimal seconds = rounded(BigDecimal.valueOf(time.toLocalTime().toNanoOfDay(), 9), parts);
        return Optional.of(time.toLocalDate()
                .atStartOfDay()
                .plusNanos(seconds.movePointRight(9).longValue()));
    }

    /** The largest unit of a duration has all the rest, so that 61 minutes never read as one. */
    private static Optional<String> clock(Object value, List<String> parts, int at, Locale locale) {
        Optional<BigDecimal> all = value instanceof BigDecimal seconds
                ? Optional.of(rounded(seconds.abs(), parts))
                : rounded(value, parts)
                        .map(time -> BigDecimal.valueOf(time.toLocalTime().toNanoOfDay(), 9));
        String part = parts.get(at);
        boolean isLargest = part.startsWith("h")
                || (value instanceof BigDecimal
                        && String.join("", parts.subList(0, at)).matches("\\W*"));
        int unit = part.startsWith("h") ? 3600 : part.startsWith("m") ? 60 : 1;
        DecimalFormat format = new DecimalFormat(
                part.replaceAll("\\w", "0").replace(',', '.'), DecimalFormatSymbols.getInstance(locale));
        format.setRoundingMode(RoundingMode.DOWN);
        return all.map(seconds -> seconds.divide(BigDecimal.valueOf(unit), 6, RoundingMode.DOWN))
                .map(units -> format.format(isLargest ? units : units.remainder(BigDecimal.valueOf(60))));
    }

    private static Optional<String> calendar(Object value, List<String> parts, int at, Locale locale) {
        String part = parts.get(at);
        if (!Character.isLetter(part.charAt(0))) {
            return Optional.of(part);
        }
        boolean hasDay = parts.contains("d") || parts.contains("dd"); // «5 марта», but «март 2026»
        DateTimeFormatter format = DateTimeFormatter.ofPattern(part.replace('m', hasDay ? 'M' : 'L'), locale);
        if (value instanceof LocalDateTime time) {
            boolean hasClock = parts.stream().anyMatch(other -> other.matches("[hs].*"));
            return (hasClock ? rounded(time, parts) : Optional.of(time)).map(format::format);
        }
        return value instanceof LocalDate day ? Optional.of(format.format(day)) : Optional.empty();
    }
}
