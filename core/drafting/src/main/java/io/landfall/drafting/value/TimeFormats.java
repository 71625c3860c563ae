package io.landfall.drafting.value;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DateLanguage;
import io.landfall.contract.dataset.TimeFormat;
import io.landfall.drafting.value.ColumnDraft.DeclaredType;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.spelling.TimeEvidence;
import java.time.DateTimeException;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Declares the formats of a column of dates or times. A spelling that no pattern describes is left to each file's layout. */
final class TimeFormats {
    private static final int MAX_FORMATS = 4;
    private static final Pattern FRACTION = Pattern.compile("S+");

    private TimeFormats() {}

    static DeclaredType of(ColumnProfile column, boolean typed) {
        List<TimeEvidence.Example> all = column.times.examples();
        boolean isClock = column.count(Sign.CLOCK) > column.count(Sign.DATE) + column.count(Sign.TIMESTAMP);
        boolean isDate = !isClock && column.count(Sign.TIMESTAMP) == 0;
        boolean hasOffset = !isClock
                && all.stream().anyMatch(example -> example.time().offset().isPresent());
        DateLanguage language =
                all.get(0).text().chars().anyMatch(c -> c >= 'А' && c <= 'я') ? DateLanguage.RU : DateLanguage.EN;
        Map<String, String> byGeneral = new LinkedHashMap<>();
        for (TimeEvidence.Example example : all) {
            WrittenTime time = example.time();
            String pattern = time.pattern(column.order);
            // The order of day and month is declared even if no value has the bare pattern.
            boolean showsOrder = time.date()
                            .filter(date -> date.fixed().isEmpty()
                                    && date.day(column.order).isPresent())
                            .isPresent()
                    && (isDate || time.isRare());
            if (time.date().isEmpty() == isClock
                    && time.clockPattern().isEmpty() == isDate
                    && time.offset().isPresent() == hasOffset
                    && (showsOrder || reads(pattern, example.text(), language))) {
                byGeneral.merge(general(pattern), pattern, (one, other) -> general(one));
            }
        }
        List<String> patterns = List.copyOf(byGeneral.values());
        String usual = isClock ? "HH:mm:ss" : isDate ? "yyyy-MM-dd" : "yyyy-MM-dd'T'HH:mm:ss";
        String format = patterns.isEmpty()
                ? usual + (hasOffset ? "X".repeat(3) : "")
                : typed && patterns.stream().allMatch(pattern -> pattern.startsWith(usual))
                        ? finest(patterns)
                        : String.join(ColumnType.OR, patterns.subList(0, Math.min(MAX_FORMATS, patterns.size())));
        return new DeclaredType(
                isClock ? "time" : isDate ? "date" : "timestamp",
                format.equals(usual) ? "" : format,
                format.contains("MMM") && language == DateLanguage.RU ? "ru" : "",
                "");
    }

    private static boolean reads(String pattern, String text, DateLanguage language) {
        try {
            TimeFormat.of(new ColumnType.Timestamp(pattern, "", language, WrittenTime.ANY_FIRST_YEAR))
                    .micros(text);
            return !pattern.matches(".*(y|d)[Hh].*") || pattern.startsWith("yyyyMMdd");
        } catch (DateTimeException | IllegalArgumentException e) {
            return false;
        }
    }

    /** With one letter for days, months and hours, which reads both widths. */
    private static String general(String pattern) {
        return pattern.replaceAll("\\b([MdHh])\\1\\b", "$1");
    }

    /** Typed values have no text of their own, so one pattern with the smallest fraction serves all. */
    private static String finest(List<String> patterns) {
        return FRACTION.matcher(Collections.max(patterns, Comparator.comparingInt(String::length)))
                .replaceAll(fraction -> "S".repeat((fraction.group().length() + 2) / 3 * 3));
    }
}
