package io.landfall.contract.form.saved;

import io.landfall.contract.event.EventData;
import io.landfall.contract.schedule.Schedule;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * When the reports of a saved form are made, and who gets them.
 *
 * @param cron five fields; empty if reports are made only on request
 * @param zone of its times, and of "yesterday"
 */
public record FormSchedule(ReportPeriod period, String cron, ZoneId zone, Recipients recipients) {
    /** On request, of all rows. */
    public static final FormSchedule NONE =
            new FormSchedule(ReportPeriod.ALL, "", ZoneId.of("UTC"), new Recipients(true, List.of(), List.of()));

    /** Begins the ids of the commands that such a schedule gives. */
    public static final String COMMAND_PREFIX = EventData.ReportReady.AUTOMATIC + "form-";

    /**
     * Who gets a report.
     *
     * @param subscribers all who get messages about the dataset
     * @param people by their ids in the chat
     * @param addresses of e-mail
     */
    public record Recipients(boolean subscribers, List<Long> people, List<String> addresses) {
        public Recipients {
            people = List.copyOf(people);
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * Its times.
     *
     * @throws IllegalArgumentException if {@code cron} has a mistake
     */
    public Optional<Schedule> times() {
        return cron.isEmpty() ? Optional.empty() : Optional.of(Schedule.of(cron + " " + zone));
    }
}
