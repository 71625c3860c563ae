package io.landfall.contract.form.saved;

import io.landfall.contract.event.EventData;
import io.landfall.contract.schedule.Schedule;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * When the reports of a saved form are made, and who gets them.
 *
 * @param cron five fields; empty if reports have no fixed times
 * @param zone of its times, and of "yesterday"
 * @param occasion empty if none was chosen: a file with only marks is then the standard report, and any other form follows {@code cron}
 */
public record FormSchedule(
        ReportPeriod period, String cron, ZoneId zone, Recipients recipients, Optional<Occasion> occasion) {
    /** On request, of all rows. */
    public static final FormSchedule NONE =
            new FormSchedule(ReportPeriod.ALL, "", ZoneId.of("UTC"), new Recipients(true, List.of(), List.of()));

    /** Begins the ids of the commands that such a schedule gives. */
    public static final String COMMAND_PREFIX = EventData.ReportReady.AUTOMATIC + "form-";

    /** Without an occasion. */
    public FormSchedule(ReportPeriod period, String cron, ZoneId zone, Recipients recipients) {
        this(period, cron, zone, recipients, Optional.empty());
    }

    /** What has a report made, besides a request and the times of {@code cron}. */
    public enum Occasion {
        /** A file with only marks takes the place of the contract's form, and so its occasions. */
        STANDARD,
        /** The same for the reports of several runs of a recording, which a form of {@link #STANDARD} leaves as they are. */
        SUMMARY,
        /** Each run of a recording. For a table, each changed period, and all that {@link #CLOSING} has. */
        CHANGE,
        /** The closing of a period, and each change of it that is accepted. */
        CLOSING,
        /** Nothing else. */
        TIMES
    }

    /** The same with another occasion. */
    public FormSchedule on(Occasion other) {
        return new FormSchedule(period, cron, zone, recipients, Optional.of(other));
    }

    /** The same for a file with a row for each run, which must not be filled for each run alone. */
    public FormSchedule forSeveralRuns() {
        if (follows(Occasion.STANDARD)) {
            return on(Occasion.SUMMARY);
        }
        return follows(Occasion.CHANGE) ? on(Occasion.TIMES) : this;
    }

    /** Whether this occasion was chosen. */
    public boolean follows(Occasion wanted) {
        return occasion.equals(Optional.of(wanted));
    }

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
