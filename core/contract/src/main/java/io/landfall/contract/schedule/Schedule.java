package io.landfall.contract.schedule;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Times at which something is done again and again.
 *
 * @param cron minute, hour, day of the month, month, day of the week
 * @param zone where it is that time
 */
public record Schedule(String cron, ZoneId zone) {
    private static final Instant LEAP_YEAR = Instant.parse("2028-12-31T00:00:00Z");
    private static final Pattern FORM = Pattern.compile("(\\S+(?: +\\S+){4})(?: +(\\S+))?");

    /**
     * One of these times.
     *
     * @param from first of the days that ended since the time before
     * @param to last of them; the same day if none ended
     */
    public record Run(Instant at, LocalDate from, LocalDate to) {}

    /**
     * Reads an expression such as {@code 0 8 1 * * Europe/Moscow}; without a zone the times are in UTC.
     *
     * @throws IllegalArgumentException if it has a mistake
     */
    public static Schedule of(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("it has not five fields and a time zone");
        }
        ZoneId zone = parts.group(2) == null ? ZoneId.of("UTC") : zone(parts.group(2));
        Schedule schedule = new Schedule(parts.group(1), zone);
        if (schedule.newest(LEAP_YEAR).isEmpty()) {
            throw new IllegalArgumentException("there is no such day");
        }
        return schedule;
    }

    /**
     * A time zone by its name.
     *
     * @throws IllegalArgumentException if there is none
     */
    static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("there is no time zone " + name, e);
        }
    }

    /** The newest time that is over; empty if there was none. */
    public Optional<Run> newest(Instant now) {
        ExecutionTime times = times();
        Optional<ZonedDateTime> last = times.lastExecution(now.atZone(zone));
        return last.flatMap(time -> times.lastExecution(time).map(before -> {
            LocalDate to = time.toLocalDate().minusDays(1);
            LocalDate from = before.toLocalDate();
            return to.isBefore(from)
                    ? new Run(time.toInstant(), time.toLocalDate(), time.toLocalDate())
                    : new Run(time.toInstant(), from, to);
        }));
    }

    private ExecutionTime times() {
        return ExecutionTime.forCron(
                new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX)).parse(cron));
    }

    @Override
    public String toString() {
        return cron + " " + zone;
    }
}
