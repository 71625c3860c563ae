package io.landfall.bot.notice.schedule;

import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.report.SavedReports;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.file.FileGroup;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the changes of datasets, and has their periods reported when no more files are on their way: in the standard form with
 * {@code onChange}, and in each saved form with that occasion.
 * A closed period of any dataset is reported at once, and again after each acceptance.
 */
public final class PeriodReports {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodReports.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** How long no further file must arrive after a single one, and no further change after any other. */
    private static final Duration SHORT_REST = Duration.ofSeconds(2);

    /** The same while files keep coming, as from a folder that is synchronised. */
    private static final Duration LONG_REST = Duration.ofSeconds(30);

    /** Files that arrive within this time count as a single one. */
    private static final Duration TOGETHER = Duration.ofSeconds(1);

    /** A dataset that never rests is reported so often. */
    private static final Duration MAX_DELAY = Duration.ofHours(1);

    private final Database database;
    private final Datasets datasets;
    private final Histories histories;
    private final LedgerFiles hdfs;
    private final FileStates files;
    private final Clock clock;
    private final Signal signal = new Signal();
    private final Moments moments = new Moments();
    private final AutomaticReports reports;
    private final SavedReports saved;
    private final Map<String, Map<ClosedPeriod, Boolean>> seenClosed = new HashMap<>();
    private final Map<String, Seen> seen = new HashMap<>();

    /**
     * The newest change of a dataset.
     *
     * @param first when the oldest change that is not reported was seen
     * @param due when it is reported, unless another one follows; empty once it is
     */
    private record Seen(Position position, Arrivals arrivals, Instant first, Optional<Instant> due) {
        private static final Seen NOTHING = new Seen(
                new Position(0, 0), new Arrivals(Instant.EPOCH, Instant.EPOCH), Instant.EPOCH, Optional.empty());

        private Seen then(Position next, Arrivals arrived, Instant rested, Instant now) {
            return new Seen(
                    next,
                    arrived,
                    due.isPresent() ? first : now,
                    Optional.of(due.filter(rested::isBefore).orElse(rested)));
        }

        private Seen dueAt(Optional<Instant> time, Instant now) {
            return new Seen(position, arrivals, now, time);
        }
    }

    /** The number of a change, and how many versions the dataset has then, by which an arrival is recognised. */
    private record Position(long number, int versions) {}

    /** The first and the last of some arrivals without a long rest between them. */
    private record Arrivals(Instant first, Instant last) {
        private Arrivals then(Instant arrival) {
            return new Arrivals(arrival.isBefore(last.plus(LONG_REST)) ? first : arrival, arrival);
        }

        /** The time of processing counts as rest. */
        private Instant rested() {
            return last.plus(last.isBefore(first.plus(TOGETHER)) ? SHORT_REST : LONG_REST);
        }
    }

    public PeriodReports(
            Database database,
            Datasets datasets,
            Histories histories,
            LedgerFiles hdfs,
            OutgoingEvents events,
            FileStates files,
            Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.histories = histories;
        this.hdfs = hdfs;
        this.files = files;
        this.clock = clock;
        this.reports = new AutomaticReports(events, files, moments);
        this.saved = new SavedReports(new FormStore(hdfs));
        histories.onNews((dataset, news) -> signal.raise());
    }

    /** Raised when a dataset has changed. */
    public Signal signal() {
        return signal;
    }

    /** Looks once; returns when to look again. One dataset that can't be read does not hold up the others. */
    public Duration look() {
        for (var dataset : datasets.all()) {
            datasets.contract(dataset.dataset()).ifPresent(this::reportClosed);
            datasets.contract(dataset.dataset()).ifPresent(contract -> look(contract, clock.instant()));
        }
        return INTERVAL;
    }

    /** Begins the ids of the commands for the standard reports of a period. */
    public static String commandPrefix(DatasetContract contract, CalendarPeriod period) {
        return AutomaticReports.periodPrefix(contract, Optional.empty(), days(period));
    }

    private static Days days(CalendarPeriod period) {
        return new Days(period.first(), period.last());
    }

    private void reportClosed(DatasetContract contract) {
        String dataset = contract.dataset();
        Map<ClosedPeriod, Boolean> closed =
                histories.read(dataset, state -> reportable(state, contract)).orElse(Map.of());
        if (closed.equals(seenClosed.getOrDefault(dataset, Map.of()))) {
            return;
        }
        List<FormVersion> forms;
        try {
            forms = saved.onClosing(contract);
        } catch (IOException e) {
            LOG.warn("the saved forms of {} can't be read; its closed periods are reported later", dataset, e);
            return;
        }
        Instant now = clock.instant();
        database.change(transaction -> {
            Set<String> reported = Set.copyOf(moments.names(transaction, "closed:" + dataset + ":"));
            closed.forEach((each, hasWaiting) -> {
                String prefix = "closed:" + dataset + ":" + each.period().id() + ":";
                // A report that names waiting files is made once more when all of them are refused.
                String state = each.revised() + (hasWaiting ? ":waiting" : "");
                if (!reported.contains(prefix + each.revised()) && !reported.contains(prefix + state)) {
                    keep(transaction, prefix, state, now);
                    Days days = days(each.period());
                    reports.closedPeriod(transaction, contract, Optional.empty(), days, now);
                    forms.forEach(form -> reports.closedPeriod(transaction, contract, Optional.of(form), days, now));
                }
            });
        });
        seenClosed.put(dataset, closed);
    }

    /** The closed periods that await no new rows, each with whether a file of it waits for an answer. */
    private static Map<ClosedPeriod, Boolean> reportable(DatasetState state, DatasetContract contract) {
        Map<ClosedPeriod, Boolean> periods = new LinkedHashMap<>();
        for (ClosedPeriod each : state.closed()) {
            if (each.rereading().isEmpty()) {
                TotalRules rules = TotalRules.of(contract);
                periods.put(
                        each,
                        state.doubted().stream()
                                .anyMatch(version -> version.status() == Status.WAITING
                                        && rules.touches(version, days(each.period()))));
            }
        }
        return periods;
    }

    private void look(DatasetContract contract, Instant now) {
        String dataset = contract.dataset();
        Seen known = follow(dataset, now);
        boolean mayWait = now.isBefore(known.first().plus(MAX_DELAY));
        if (known.due().isEmpty() || (mayWait && now.isBefore(known.due().get()))) {
            return;
        }
        try {
            if (hasStandardOnChange(contract) || !saved.onChange(contract).isEmpty()) {
                if (mayWait && (isWorking(dataset) || hasNews(dataset, known))) {
                    return;
                }
                report(contract, known.position().number(), now);
            }
            seen.put(dataset, known.dueAt(Optional.empty(), now));
        } catch (IOException e) {
            LOG.warn("the changes of {} can't be read; trying again in {} s", dataset, LONG_REST.toSeconds(), e);
            seen.put(dataset, known.dueAt(Optional.of(now.plus(LONG_REST)), now));
        }
    }

    private Seen follow(String dataset, Instant now) {
        Seen known = seen.getOrDefault(dataset, Seen.NOTHING);
        Position position = histories
                .read(
                        dataset,
                        state -> new Position(state.number(), state.versions().size()))
                .orElse(known.position());
        if (position.number() == known.position().number()) {
            return known;
        }
        if (position.versions() > known.position().versions()) {
            Instant arrival = database.inTransaction(transaction -> files.lastArrival(transaction, dataset))
                    .filter(now::isAfter)
                    .orElse(now);
            Arrivals arrivals = known.arrivals().then(arrival);
            known = known.then(position, arrivals, arrivals.rested(), now);
        } else {
            known = known.then(position, known.arrivals(), now.plus(SHORT_REST), now);
        }
        seen.put(dataset, known);
        return known;
    }

    /** The event of the last file may be here before its change. */
    private boolean hasNews(String dataset, Seen known) throws IOException {
        return histories.readNewest(dataset, DatasetState::number)
                != known.position().number();
    }

    private boolean isWorking(String dataset) {
        return database.inTransaction(files::counts)
                        .getOrDefault(dataset, Map.of())
                        .getOrDefault(FileGroup.WORKING, 0)
                > 0;
    }

    private static boolean hasStandardOnChange(DatasetContract contract) {
        return contract.report().filter(report -> report.when().onChange()).isPresent();
    }

    private void report(DatasetContract contract, long newest, Instant now) throws IOException {
        if (hasStandardOnChange(contract)) {
            report(contract, Optional.empty(), newest, now);
        }
        for (FormVersion form : saved.onChange(contract)) {
            report(contract, Optional.of(form), newest, now);
        }
    }

    /** Each report has its own place in the history. For a saved form, changes from before its last version don't count. */
    private void report(DatasetContract contract, Optional<FormVersion> form, long newest, Instant now)
            throws IOException {
        String dataset = contract.dataset();
        String prefix =
                "reported:" + dataset + form.map(own -> "/" + own.form()).orElse("") + ":";
        long reported = database.inTransaction(transaction -> moments.names(transaction, prefix)).stream()
                .mapToLong(name -> Long.parseLong(name.substring(prefix.length())))
                .max()
                .orElse(0);
        ChangedPeriods periods = new ChangedPeriods(contract, form.isPresent());
        History history = new History(hdfs, dataset);
        boolean isFirst = form.isEmpty()
                && !database.inTransaction(transaction -> reports.hasAskedForPeriods(transaction, contract));
        Instant since = form.map(FormVersion::at).orElse(Instant.MIN);
        for (long number = newest; number > reported && !(isFirst && periods.isBacklog()); number--) {
            Optional<Change> change = history.change(number);
            if (change.filter(found -> found.cause().at().isBefore(since)).isPresent()) {
                break;
            }
            change.ifPresent(periods::add);
        }
        if (form.isPresent() && Recording.of(contract).isPresent()) {
            List<Version> runs = histories.read(dataset, periods::files).orElseThrow();
            database.change(transaction -> {
                keep(transaction, prefix, Long.toString(newest), now);
                runs.forEach(run -> reports.run(transaction, form.get(), run, 1, now));
            });
            return;
        }
        Predicate<Days> isReported =
                database.inTransaction(transaction -> reports.reportedPeriods(transaction, contract, form));
        List<Days> due = histories
                .read(
                        dataset,
                        state -> periods.reports(state, isFirst, isReported).stream()
                                .filter(days -> state.closed().stream()
                                        .noneMatch(each -> days(each.period()).equals(days)))
                                .toList())
                .orElseThrow();
        database.change(transaction -> {
            keep(transaction, prefix, Long.toString(newest), now);
            due.forEach(days -> reports.period(transaction, contract, form, days, now));
        });
    }

    private void keep(Transaction transaction, String prefix, String state, Instant now) {
        moments.names(transaction, prefix).forEach(name -> moments.remove(transaction, name));
        moments.keep(transaction, prefix + state, now);
    }
}
