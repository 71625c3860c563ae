package io.landfall.format.value;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.value.Vocabulary.Meaning;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A date, a time of day, or both, in any usual spelling.
 *
 * @param micros since midnight, up to a whole day for 24:00; smaller fractions are truncated
 * @param clockPattern the pattern of what follows the date; empty if there is no time
 * @param isRare whether it had to be rewritten first, so that its pattern does not read it. Processing reads it only where the layout says so
 */
public record WrittenTime(
        Optional<WrittenDate> date, long micros, Optional<ZoneOffset> offset, String clockPattern, boolean isRare) {
    /** Microseconds in a day. */
    public static final long DAY = 86_400_000_000L;

    /** For comparisons in which the century does not matter. */
    public static final int ANY_FIRST_YEAR = 1970;

    private static final int MIN_RARE_LENGTH = 9;
    private static final int MAX_LENGTH = 64;
    private static final int MAX_OFFSET_HOURS = 14;
    private static final Pattern WEEKDAY = Pattern.compile("(\\p{L}{2,11})\\.?,? ");
    private static final Pattern YEAR_WORD = Pattern.compile(" ?г(?:ода|\\.)?");
    private static final Pattern CLOCK = Pattern.compile(
            "(?<gap>[T_:]|-(?=\\d\\d[:.-]?\\d\\d[:.-]?\\d\\d|\\d\\d[.-])|,? {1,2}(?:(?:at|um|в|-) )?|)(?<hour>\\d\\d?)(?<sign>[:.-]?)(?<minute>[0-5]\\d)"
                    + "(?:\\k<sign>(?<second>[0-5]\\d)(?<fraction>[.,]\\d+)?)?(?<half> ?[AaPp]\\.?[Mm]\\.?)?(?: Uhr)?"
                    + "(?<zone> ?(?:Z|(?:UTC|GMT)?(?<hours>[-+]\\d\\d?)(?::?(?<minutes>[0-5]\\d))?|UTC|GMT))?");

    /** Reads a text without spaces around it. A date must exist in some order. */
    public static Optional<WrittenTime> of(String written) {
        Optional<WrittenTime> usual = usual(written);
        return usual.isPresent()
                        || written.length() < MIN_RARE_LENGTH
                        || written.length() > MAX_LENGTH
                        || !hasDigits(written)
                ? usual
                : RareTimes.of(written)
                        .map(time -> new WrittenTime(time.date, time.micros, time.offset, time.clockPattern, true));
    }

    /** The date at the start of a text that goes on with a remark. */
    public static Optional<WrittenTime> beforeRemark(String text) {
        return text.isEmpty() ? Optional.empty() : RareTimes.beforeRemark(text);
    }

    static Optional<WrittenTime> usual(String written) {
        if (written.length() < 4 || written.length() > MAX_LENGTH || !hasDigits(written)) {
            return Optional.empty();
        }
        String text = withoutWeekday(written.replace('\u00A0', ' ').replace('\u202F', ' '));
        Optional<WrittenDate> date = WrittenDate.at(text);
        if (date.isPresent() && !exists(date.get())) {
            return Optional.empty();
        }
        int end = date.isPresent() ? date.get().end() : 0;
        if (end > 0 && text.indexOf('г', end) >= 0) {
            Matcher word = YEAR_WORD.matcher(text).region(end, text.length());
            end = word.lookingAt() ? word.end() : end;
        }
        if (end == text.length()) {
            return Optional.of(new WrittenTime(date, 0, Optional.empty(), "", false));
        }
        Matcher clock = CLOCK.matcher(text).region(end, text.length());
        if (!clock.matches()) {
            return Optional.empty();
        }
        boolean isClear = date.isPresent()
                ? !clock.group("sign").isEmpty() || clock.group("hour").length() == 2
                : clock.group("sign").equals(":") && clock.group("gap").isEmpty() && clock.group("zone") == null;
        return isClear ? withClock(date, clock) : Optional.empty();
    }

    private static boolean exists(WrittenDate date) {
        for (DateOrder order : DateOrder.values()) {
            if (date.day(order).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasDigits(String text) {
        int digits = 0;
        for (int i = 0; i < text.length() && digits < 3; i++) {
            digits += Character.isDigit(text.charAt(i)) ? 1 : 0;
        }
        return digits == 3;
    }

    private static String withoutWeekday(String text) {
        if (!Character.isLetter(text.charAt(0))) {
            return text;
        }
        Matcher word = WEEKDAY.matcher(text);
        return word.lookingAt() && Vocabulary.is(Meaning.WEEKDAY, word.group(1)) ? text.substring(word.end()) : text;
    }

    private static Optional<WrittenTime> withClock(Optional<WrittenDate> date, Matcher clock) {
        int hour = number(clock, "hour");
        String half = part(clock, "half").strip();
        if (!half.isEmpty()) {
            if (hour < 1 || hour > 12) {
                return Optional.empty();
            }
            hour = hour % 12 + (Character.toLowerCase(half.charAt(0)) == 'p' ? 12 : 0);
        }
        long micros = (hour * 3_600L + number(clock, "minute") * 60L + number(clock, "second")) * 1_000_000
                + Integer.parseInt((part(clock, "fraction") + "0000000").substring(1, 7));
        int hours = number(clock, "hours");
        if (micros > DAY || Math.abs(hours) > MAX_OFFSET_HOURS) {
            return Optional.empty();
        }
        int minutes = number(clock, "minutes") * (part(clock, "hours").startsWith("-") ? -1 : 1);
        return Optional.of(new WrittenTime(
                date,
                micros,
                clock.group("zone") == null ? Optional.empty() : Optional.of(ZoneOffset.ofHoursMinutes(hours, minutes)),
                clockPattern(clock),
                false));
    }

    private static String clockPattern(Matcher clock) {
        String gap = clock.group("gap");
        String half = part(clock, "half");
        String fraction = part(clock, "fraction");
        String zone = part(clock, "zone");
        StringBuilder pattern = new StringBuilder(gap.equals("T") || gap.length() > 2 ? "'" + gap + "'" : gap);
        pattern.append((half.isEmpty() ? "H" : "h").repeat(clock.group("hour").length()))
                .append(clock.group("sign"))
                .append("mm");
        if (clock.group("second") != null) {
            pattern.append(clock.group("sign")).append("ss");
        }
        if (!fraction.isEmpty()) {
            pattern.append(fraction.charAt(0)).append("S".repeat(Math.min(9, fraction.length() - 1)));
        }
        if (!half.isEmpty()) {
            pattern.append(half.startsWith(" ") ? " a" : "a");
        }
        if (!zone.isEmpty()) {
            pattern.append(zone.startsWith(" ") ? " " : "")
                    .append("X".repeat(zone.contains(":") || clock.group("hours") == null ? 3 : 1));
        }
        return pattern.toString();
    }

    private static String part(Matcher clock, String name) {
        return Objects.requireNonNullElse(clock.group(name), "");
    }

    private static int number(Matcher clock, String name) {
        String digits = clock.group(name);
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /** Its pattern, if the numbers of its date have this order. */
    public String pattern(DateOrder order) {
        return date.map(day -> day.pattern(order)).orElse("") + clockPattern;
    }
}
