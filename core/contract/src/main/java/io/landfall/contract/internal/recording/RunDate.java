package io.landfall.contract.internal.recording;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The date that came with a run, in a companion or in the lines above its header. */
public final class RunDate {
    /** Stands for the time column in the record of a report whose runs belong to its days by this date, or by times since 1970. */
    public static final String COLUMN = "_run_date";

    private static final Pattern KEY = Pattern.compile(
            "(?iu)[^.]*\\.((flight|test|run|start)[._ -]?)?" + "(date|дата([_ ](пол[её]та|испытани[яй]|записи))?)");

    /** With slashes, the order of day and month is known only if the year stands first. */
    private static final List<Pattern> SPELLINGS = List.of(
            Pattern.compile("(?<year>\\d{4})[-/.](?<month>0?[1-9]|1[0-2])[-/.](?<day>\\d\\d?)(?!\\d)"),
            Pattern.compile("(?<day>\\d\\d?)\\.(?<month>0?[1-9]|1[0-2])\\.(?<year>\\d{4})(?!\\d)"));

    private RunDate() {}

    /** Empty if the parameters name no day, or several. */
    public static Optional<LocalDate> of(Map<String, String> parameters) {
        List<LocalDate> days = parameters.entrySet().stream()
                .filter(parameter -> KEY.matcher(parameter.getKey()).matches())
                .flatMap(parameter -> SPELLINGS.stream()
                        .map(spelling -> spelling.matcher(parameter.getValue().strip())))
                .filter(Matcher::lookingAt)
                .flatMap(RunDate::day)
                .distinct()
                .toList();
        return days.size() == 1 ? Optional.of(days.get(0)) : Optional.empty();
    }

    private static Stream<LocalDate> day(Matcher found) {
        YearMonth month = YearMonth.of(Integer.parseInt(found.group("year")), Integer.parseInt(found.group("month")));
        return Stream.of(Integer.parseInt(found.group("day")))
                .filter(month::isValidDay)
                .map(month::atDay);
    }
}
