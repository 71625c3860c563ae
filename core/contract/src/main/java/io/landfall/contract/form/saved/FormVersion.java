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
 * @param sees the only datasets that its author may see, and so its marks may read; empty: all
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
        Instant at,
        Optional<List<String>> sees) {
    public FormVersion {
        files = List.copyOf(files);
    }

    /** Of an author who sees all datasets. */
    public FormVersion(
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
        this(
                dataset,
                form,
                number,
                step,
                title,
                archive,
                files,
                plan,
                hasOwnTemplate,
                schedule,
                command,
                requestedBy,
                at,
                Optional.empty());
    }

    /** The same with another schedule. */
    public FormVersion with(FormSchedule other) {
        return new FormVersion(
                dataset,
                form,
                number,
                step,
                title,
                archive,
                files,
                plan,
                hasOwnTemplate,
                other,
                command,
                requestedBy,
                at,
                sees);
    }

    /** Whether it is a Word or Excel file alone, with marks in people's words. */
    public boolean hasOnlyMarks() {
        return plan.isEmpty() && files.stream().allMatch(FormArchive::isTemplate);
    }

    /** Whether its figures may read a dataset. */
    public boolean mayRead(String other) {
        return sees.map(names -> names.contains(other)).orElse(true);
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
