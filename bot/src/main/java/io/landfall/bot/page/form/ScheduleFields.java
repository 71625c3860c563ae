package io.landfall.bot.page.form;

import io.landfall.bot.text.Texts;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.ReportPeriod;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The times of a schedule as the page shows them.
 *
 * @param every one of {@link #EVERY}
 * @param day of the month, up to 28
 * @param weekday from 1 for Monday
 */
public record ScheduleFields(String every, int day, int weekday, LocalTime time) {
    /** How often a report can be made. */
    public static final List<String> EVERY =
            List.of("never", "change", "closing", "day", "week", "month", "quarter", "year");

    /** The place of an uploaded form that is a further report. */
    public static final String ADDED = "added";

    /** The place of one that replaces the contract's form. */
    public static final String STANDARD = "standard";

    /** The place of one that replaces the contract's form for several runs. */
    public static final String SUMMARY = "summary";

    /** What each place means for a form that follows neither files nor closing. */
    static final Map<String, Occasion> PLACES =
            Map.of(ADDED, Occasion.TIMES, STANDARD, Occasion.STANDARD, SUMMARY, Occasion.SUMMARY);

    private static final Map<String, Occasion> OCCASIONS =
            Map.of("change", Occasion.CHANGE, "closing", Occasion.CLOSING);
    private static final Pattern CRON = Pattern.compile("(\\d+) (\\d+) (\\d+|\\*) (\\*|1|1,4,7,10) ([1-7*])");

    /** The places that an upload can get, the usual one first. A lab wants its protocol of a run, and no second report beside it. */
    public static List<String> placesOfUpload(boolean hasRuns) {
        return hasRuns ? List.of(STANDARD, ADDED) : List.of(ADDED, STANDARD);
    }

    /** The place of a form that replaces a standard one. */
    public static String placeOf(FormSchedule schedule) {
        return schedule.follows(Occasion.SUMMARY) ? SUMMARY : STANDARD;
    }

    /** Says which reports such a form gives. */
    public static String describePlace(FormSchedule schedule, boolean hasRuns, Texts texts) {
        if (schedule.follows(Occasion.SUMMARY)) {
            return texts.get("forms.is-summary");
        }
        return hasRuns ? texts.get("forms.is-protocol") : texts.get("forms.is-report");
    }

    /** Those of a saved schedule. */
    public static ScheduleFields of(FormSchedule schedule) {
        ScheduleFields times = of(schedule.cron());
        return OCCASIONS.entrySet().stream()
                .filter(every -> schedule.follows(every.getValue()))
                .findFirst()
                .map(every -> new ScheduleFields(every.getKey(), times.day(), times.weekday(), times.time()))
                .orElse(times);
    }

    /** Present if files or closing have the report made, and not the clock. */
    Optional<Occasion> occasion() {
        return Optional.ofNullable(OCCASIONS.get(every));
    }

    /** Reads what {@link #cron} wrote; anything else is shown as "never". */
    static ScheduleFields of(String cron) {
        Matcher parts = CRON.matcher(cron);
        if (!parts.matches()) {
            return new ScheduleFields("never", 5, 1, LocalTime.of(9, 0));
        }
        return EVERY.stream()
                .map(every -> new ScheduleFields(
                        every,
                        Integer.parseInt(parts.group(3).replace('*', '1')),
                        Integer.parseInt(parts.group(5).replace('*', '1')),
                        LocalTime.of(Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(1)))))
                .filter(fields -> fields.cron().equals(cron))
                .findFirst()
                .orElseGet(() -> of(""));
    }

    String cron() {
        String at = time.getMinute() + " " + time.getHour() + " ";
        return switch (every) {
            case "day" -> at + "* * *";
            case "week" -> at + "* * " + weekday;
            case "month" -> at + day + " * *";
            case "quarter" -> at + day + " 1,4,7,10 *";
            case "year" -> at + day + " 1 *";
            default -> "";
        };
    }

    public static String nameOf(int weekday, Texts texts) {
        return DayOfWeek.of(weekday).getDisplayName(TextStyle.FULL_STANDALONE, Locale.forLanguageTag(texts.language()));
    }

    /** Period and times of a schedule for people. */
    public static String describe(FormSchedule schedule, Texts texts) {
        ScheduleFields fields = of(schedule);
        if (fields.occasion().isPresent()) {
            return texts.get("forms.every." + fields.every());
        }
        ReportPeriod period = schedule.period();
        return (period.kind() == ReportPeriod.Kind.DAYS
                        ? period.from().map(texts::day).orElse("") + " … "
                                + period.to().map(texts::day).orElse("")
                        : texts.get("forms.period." + period.kind()))
                + " · " + texts.get("forms.every." + fields.every())
                + switch (fields.every()) {
                    case "never", "day" -> "";
                    case "week" -> ", " + nameOf(fields.weekday(), texts);
                    default -> ", " + texts.get("forms.on-day", fields.day());
                }
                + (schedule.cron().isEmpty() ? "" : ", " + fields.time() + " " + schedule.zone());
    }
}
