package io.landfall.bot.notice.schedule;

import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.report.FormRecipients;
import io.landfall.bot.report.ReportRequests;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileStates;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.schedule.Delivery;
import io.landfall.contract.schedule.Schedule;
import io.landfall.totals.report.PeriodCommands;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Asks for the reports that contracts want at certain times. */
final class AutomaticReports {
    private static final String VERB = Verb.REPORT.word();
    private static final String DATASET = "dataset";
    private static final Duration REST = Duration.ofSeconds(10);

    private final OutgoingEvents events;
    private final FileStates files;
    private final Moments moments;

    AutomaticReports(OutgoingEvents events, FileStates files, Moments moments) {
        this.events = events;
        this.files = files;
        this.moments = moments;
    }

    /** Asks for the newest report that is due by the schedule. */
    void scheduled(Transaction transaction, DatasetContract contract, Instant now) {
        String name = "schedule:" + contract.dataset();
        Optional<Schedule> schedule =
                contract.report().flatMap(report -> report.when().schedule());
        if (schedule.isEmpty()) {
            moments.remove(transaction, name);
            return;
        }
        Instant known = moments.first(transaction, name, now);
        schedule.get().newest(now).filter(run -> run.at().isAfter(known)).ifPresent(run -> {
            moments.keep(transaction, name, run.at());
            ask(transaction, contract, run.at().toString(), days(contract, run.from(), run.to()), now);
        });
    }

    /** The same for a saved form. Times that passed before it was last changed don't count. */
    void scheduled(Transaction transaction, FormVersion form, Instant now) {
        String name = "form:" + form.dataset() + "/" + form.form();
        Instant known =
                moments.find(transaction, name).filter(form.at()::isBefore).orElse(form.at());
        form.schedule()
                .times()
                .flatMap(times -> times.newest(now))
                .filter(run -> run.at().isAfter(known))
                .ifPresent(run -> {
                    moments.keep(transaction, name, run.at());
                    FormRecipients.keep(transaction, form);
                    publish(
                            transaction,
                            FormSchedule.COMMAND_PREFIX + FileRef.idOf(form.dataset(), name + run.at()),
                            form.report(run.at()).arguments(),
                            now);
                });
    }

    /** Asks for the report of a delivery that is complete, once. */
    void complete(Transaction transaction, DatasetContract contract, Delivery delivery, Instant now) {
        if (contract.report().filter(report -> report.when().onDelivery()).isEmpty()) {
            return;
        }
        // A form about files counts the days on which they came.
        boolean hasTime =
                contract.report().flatMap(report -> report.column("time")).isPresent();
        Map<String, String> days = hasTime
                ? days(contract, delivery.from(), delivery.to())
                : days(contract, day(delivery.dueBefore()), day(now));
        ask(transaction, contract, "delivery " + delivery.from(), days, now);
    }

    /** Asks for a revision of a saved form's report of one run, once. */
    void run(Transaction transaction, FormVersion form, Version run, int revision, Instant now) {
        FormRecipients.keep(transaction, form);
        Request request = Verb.REPORT
                .with(Argument.DATASET, form.dataset())
                .with(Argument.FORM, form.form())
                .with(Argument.FILES, ReportRequests.pattern(run.name()))
                .with(Argument.VERSIONS, run.id());
        String occasion = form.form() + "/" + run.stored().file().key();
        if (revision > 1) {
            request = request.with(Argument.REVISION, revision);
            occasion += "/" + revision;
        }
        publish(
                transaction,
                FormSchedule.COMMAND_PREFIX + FileRef.idOf(form.dataset(), occasion),
                request.arguments(),
                now);
    }

    /** Asks for the next draft of the report of a period, or of all days. Without a saved form, it is the standard report. */
    void period(Transaction transaction, DatasetContract contract, Optional<FormVersion> form, Days days, Instant now) {
        next(transaction, contract, form, days, false, now);
    }

    /** The same for a closed period, whose revisions are counted apart from the drafts. */
    void closedPeriod(
            Transaction transaction, DatasetContract contract, Optional<FormVersion> form, Days days, Instant now) {
        next(transaction, contract, form, days, true, now);
    }

    private void next(
            Transaction transaction,
            DatasetContract contract,
            Optional<FormVersion> form,
            Days days,
            boolean isClosed,
            Instant now) {
        String prefix = periodPrefix(contract, form, days) + (isClosed ? PeriodCommands.CLOSED : "");
        Map<String, String> arguments = new TreeMap<>(
                days.equals(Days.ALL)
                        ? Map.of(DATASET, contract.dataset())
                        : days(contract, days.first(), days.last()));
        form.ifPresent(saved -> {
            arguments.put(Argument.FORM.key(), saved.form());
            FormRecipients.keep(transaction, saved);
        });
        long earlier = asked(transaction, prefix).stream()
                .filter(id -> PeriodCommands.isOfClosedPeriod(Optional.of(id)) == isClosed)
                .count();
        if (earlier > 0) {
            arguments.put(Argument.REVISION.key(), Long.toString(earlier + 1));
        }
        publish(transaction, prefix + now.toEpochMilli(), arguments, now);
    }

    boolean hasAskedForPeriods(Transaction transaction, DatasetContract contract) {
        return !asked(transaction, periodPrefix(contract, Optional.empty())).isEmpty();
    }

    /** The periods that have a report, or may yet get one. */
    Predicate<Days> reportedPeriods(Transaction transaction, DatasetContract contract, Optional<FormVersion> form) {
        Set<String> prefixes = asked(transaction, periodPrefix(contract, form)).stream()
                .map(id -> id.substring(0, id.lastIndexOf('-') + 1))
                .collect(Collectors.toSet());
        return days -> prefixes.contains(periodPrefix(contract, form, days));
    }

    static String periodPrefix(DatasetContract contract, Optional<FormVersion> form, Days days) {
        return periodPrefix(contract, form)
                + FileRef.idOf(contract.dataset(), days.first() + "/" + days.last())
                        .substring(0, 8) + "-";
    }

    private static String periodPrefix(DatasetContract contract, Optional<FormVersion> form) {
        return PeriodCommands.prefix(contract.dataset(), form.map(FormVersion::form));
    }

    /** The commands with such an id that have given a report, or may yet. */
    private static List<String> asked(Transaction transaction, String prefix) {
        return transaction.query(
                "select command_id from command_record where starts_with(command_id, ?) and coalesce(outcome, 'DONE') = 'DONE'",
                row -> row.getString(1),
                prefix);
    }

    /** Has reports made again of which a file changed, as soon as no changed file of the dataset is on its way. */
    void changed(Transaction transaction, DatasetContract contract, Instant now) {
        String name = "changed:" + contract.dataset();
        if (contract.report()
                .map(ReportBinding::when)
                .filter(when -> when.onDelivery() || when.schedule().isPresent())
                .isEmpty()) {
            moments.remove(transaction, name);
            return;
        }
        Instant known = moments.first(transaction, name, now);
        files.newestChange(transaction, contract.dataset(), known)
                .filter(change -> change.isBefore(now.minus(REST)))
                .ifPresent(change -> {
                    moments.keep(transaction, name, change);
                    Map<String, String> again = Map.of(DATASET, contract.dataset(), "revised", "true");
                    ask(transaction, contract, "changed " + change, again, now);
                });
    }

    private static LocalDate day(Instant time) {
        return time.atOffset(ZoneOffset.UTC).toLocalDate();
    }

    private static Map<String, String> days(DatasetContract contract, LocalDate from, LocalDate to) {
        return Map.of(DATASET, contract.dataset(), "from", from.toString(), "to", to.toString());
    }

    /** The same occasion always gives the same command. */
    private void ask(
            Transaction transaction,
            DatasetContract contract,
            String occasion,
            Map<String, String> arguments,
            Instant now) {
        publish(transaction, ReportReady.AUTOMATIC + FileRef.idOf(contract.dataset(), occasion), arguments, now);
    }

    private void publish(Transaction transaction, String id, Map<String, String> arguments, Instant now) {
        events.publishCommand(transaction, id, new Command(VERB, arguments, "schedule"), now);
    }
}
