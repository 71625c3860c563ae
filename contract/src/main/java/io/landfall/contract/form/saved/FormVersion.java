package io.landfall.contract.form.saved;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One state of a dataset's saved form. Written once, never changed.
 *
 * @param number from 1, for each form
 * @param archive SHA-256 of its {@link FormArchive}
 * @param files the names in it
 * @param plan what its queries were made from, unless they were uploaded
 * @param hasOwnTemplate whether a new plan would replace an uploaded template
 * @param command id of the command that made it
 */
public record FormVersion(
        String dataset,
        String form,
        int number,
        Step step,
        String title,
        String archive,
        List<String> files,
        Optional<ReportPlan> plan,
        boolean hasOwnTemplate,
        FormSchedule schedule,
        String command,
        String requestedBy,
        Instant at) {
    /** Copies the list. */
    public FormVersion {
        files = List.copyOf(files);
    }

    /** What led to a version. */
    public enum Step {
        BUILT,
        COPIED,
        UPLOADED,
        SCHEDULED,
        RESTORED,
        REMOVED
    }

    /** Whether reports can be made with it. */
    public boolean exists() {
        return step != Step.REMOVED;
    }

    /** The command for its report at a time. */
    public Request report(Instant now) {
        ReportPeriod days = schedule.period().on(now.atZone(schedule.zone()).toLocalDate());
        Map<String, String> arguments =
                new TreeMap<>(Map.of(Argument.DATASET.key(), dataset, Argument.FORM.key(), form));
        days.from().ifPresent(day -> arguments.put(Argument.FROM.key(), day.toString()));
        days.to().ifPresent(day -> arguments.put(Argument.TO.key(), day.toString()));
        return new Request(Verb.REPORT, arguments);
    }
}
