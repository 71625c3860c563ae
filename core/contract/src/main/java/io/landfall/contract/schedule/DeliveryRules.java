package io.landfall.contract.schedule;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which files should arrive regularly.
 *
 * @param every days, weeks or months: what a delivery covers
 * @param latency days after the last day of a delivery until it must be there
 * @param by time of day until which it must be there
 * @param zone where it is that time
 * @param files what a delivery consists of
 */
public record DeliveryRules(ChronoUnit every, int latency, LocalTime by, ZoneId zone, List<ExpectedFiles> files) {
    /** The periods of a dataset whose contract declares none: months, each due at its end. */
    public static final DeliveryRules MONTHLY =
            new DeliveryRules(ChronoUnit.MONTHS, 1, LocalTime.MIDNIGHT, ZoneOffset.UTC, List.of());

    private static final Pattern TIME = Pattern.compile("(\\d\\d:\\d\\d) *(\\S*)");

    public DeliveryRules {
        files = List.copyOf(files);
    }

    /**
     * Reads when files must be there.
     *
     * @param time such as {@code 09:00 Europe/Moscow} or {@code 09:00+03:00}
     * @throws java.time.DateTimeException if there is no such time
     * @throws IllegalArgumentException if it is none, or the zone is unknown
     */
    public static DeliveryRules of(ChronoUnit every, int latency, String time, List<ExpectedFiles> files) {
        Matcher parts = TIME.matcher(time);
        if (!parts.matches()) {
            throw new IllegalArgumentException("it is not a time of day");
        }
        ZoneId zone = parts.group(2).isEmpty() ? ZoneId.of("UTC") : Schedule.zone(parts.group(2));
        return new DeliveryRules(every, latency, LocalTime.parse(parts.group(1)), zone, files);
    }

    /** The delivery to which a day belongs. */
    public Delivery on(LocalDate day) {
        LocalDate from = switch (every) {
            case MONTHS -> day.withDayOfMonth(1);
            case WEEKS -> day.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
            default -> day;
        };
        return new Delivery(from, from.plus(1, every).minusDays(1), due(from.plus(1, every)), due(from));
    }

    /** The delivery to which this moment belongs, and those before it that were due after another moment; the newest first. */
    public List<Delivery> since(Instant moment, Instant now) {
        List<Delivery> deliveries = new ArrayList<>();
        Delivery next = on(now.atZone(zone).toLocalDate());
        do {
            deliveries.add(next);
            next = on(next.from().minusDays(1));
        } while (next.due().isAfter(moment));
        return deliveries;
    }

    /** What a delivery lacks, in words for people; nothing if it is complete. */
    public List<String> missing(Delivery delivery, Collection<ArrivedFile> arrived) {
        List<String> missing = new ArrayList<>();
        for (ExpectedFiles expected : files) {
            long there = expected.in(delivery, arrived).stream()
                    .map(ArrivedFile::name)
                    .distinct()
                    .count();
            if (there < expected.count()) {
                missing.add(expected.in(delivery)
                        + (expected.count() > 1 ? " (" + there + "/" + expected.count() + ")" : "")
                        + (expected.sender().isEmpty() ? "" : " – " + expected.sender()));
            }
        }
        return missing;
    }

    /** When a delivery must be there that ended before a day. */
    private Instant due(LocalDate end) {
        return end.minusDays(1).plusDays(latency).atTime(by).atZone(zone).toInstant();
    }
}
