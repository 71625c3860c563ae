package io.landfall.contract.message;

import io.landfall.contract.text.Notation;
import java.time.DateTimeException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Shows formats of dates and times by an example, since few people can read {@code yyyy-MM-dd}. */
final class TimeExamples {
    private static final ZonedDateTime EXAMPLE = ZonedDateTime.of(2026, 1, 31, 14, 30, 0, 0, ZoneOffset.ofHours(3));
    private static final Pattern DOTTED = Pattern.compile("^(\\d\\d)\\.(\\d\\d)\\.(\\d{4})");
    private static final Set<String> ISO = Set.of("yyyy-MM-dd", "yyyy-MM-dd'T'HH:mm:ss");

    /** Each rejected row needs an example, and a dataset has few formats. */
    private static final Map<String, String> KNOWN = new ConcurrentHashMap<>();

    private static final int MAX_KNOWN = 1_000;

    private TimeExamples() {}

    /**
     * ISO 8601, in which the cells of a workbook arrive too, is shown in the reader's spelling, which corrections accept. It is
     * shown as it is if the rejected value has just that spelling.
     */
    static String of(String format, String rejected, Language language) {
        if (!ISO.contains(format)) {
            return known(format + " " + language.tag(), () -> written(format, language));
        }
        String iso = known(format, () -> written(format, language));
        String usual = known(
                format + " " + language.tag(), () -> Notation.in(language.tag()).value(iso));
        return !usual.equals(iso) && isValid(rejected, usual, language) ? iso : usual;
    }

    private static boolean isValid(String rejected, String usual, Language language) {
        if (rejected.length() != usual.length()) {
            return false;
        }
        String iso = DOTTED.matcher(rejected).replaceFirst("$3-$2-$1").replace(' ', 'T');
        return !iso.equals(rejected) && Notation.in(language.tag()).value(iso).equals(rejected);
    }

    private static String known(String key, Supplier<String> example) {
        if (KNOWN.size() > MAX_KNOWN) {
            KNOWN.clear();
        }
        return KNOWN.computeIfAbsent(key, any -> example.get());
    }

    private static String written(String format, Language language) {
        if (format.startsWith("epoch-")) {
            return EXAMPLE.toEpochSecond() + (format.endsWith("millis") ? "000" : "");
        }
        try {
            return DateTimeFormatter.ofPattern(format, Locale.forLanguageTag(language.tag()))
                    .format(EXAMPLE);
        } catch (IllegalArgumentException | DateTimeException e) {
            return format; // a stored message may have a shortened one
        }
    }
}
