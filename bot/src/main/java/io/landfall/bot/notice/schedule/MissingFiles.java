package io.landfall.bot.notice.schedule;

import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.notice.service.ServiceText;
import io.landfall.bot.notice.service.Services;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.ArrivedFile;
import io.landfall.contract.schedule.Delivery;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.schedule.ExpectedFiles;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Notices when files that a contract expects have not come, and when they are there after all. To everyone else that is a
 * service which fails, one for each delivery.
 */
public final class MissingFiles {

    /** Begins the name of the moment since which the deadlines of a dataset are watched. */
    static final String WATCHED = "expected:";

    /** For so long a delivery is waited for. */
    private static final Duration PATIENCE = Duration.ofDays(14);

    /** Files may come before their delivery begins. */
    private static final Duration EARLY = Duration.ofDays(7);

    private static final Message THERE = Message.of("service.files.there");
    private static final Message GIVEN_UP = Message.of("service.files.given-up");

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    private final OutgoingEvents events;
    private final FileStates files;
    private final KeptTotals totals;
    private final AutomaticReports reports;
    private final Moments moments;

    MissingFiles(
            OutgoingEvents events, FileStates files, KeptTotals totals, AutomaticReports reports, Moments moments) {
        this.events = events;
        this.files = files;
        this.totals = totals;
        this.reports = reports;
        this.moments = moments;
    }

    /** How many deliveries lack files. */
    public static int count(Transaction transaction) {
        return new Moments().names(transaction, ServiceText.FILES).size();
    }

    /** The open alarms of a dataset that expects files by their names, by the first days of their deliveries. */
    public static Map<LocalDate, Message> byName(Transaction transaction, DatasetContract contract) {
        String prefix = ServiceText.FILES + contract.dataset() + ":";
        Map<LocalDate, Message> alarms = new TreeMap<>();
        if (expectsNames(contract)) {
            new Services()
                    .troubled(transaction).stream()
                            .filter(alarm -> alarm.name().startsWith(prefix))
                            .forEach(alarm -> alarms.put(
                                    LocalDate.parse(alarm.name().substring(prefix.length())), alarm.detail()));
            Excuses.of(transaction, contract.dataset()).stream()
                    .filter(key -> key.sender().equals(Excuses.ALL))
                    .forEach(key -> alarms.remove(key.period()));
        }
        return alarms;
    }

    /** The files of senders take the place of the one file of any name that is expected by default. */
    private static boolean expectsNames(DatasetContract contract) {
        return contract.arrival()
                .deliveries()
                .filter(rules -> contract.senders().expected().isEmpty()
                        || !rules.files().equals(List.of(ExpectedFiles.ANY)))
                .isPresent();
    }

    /** Looks at the deliveries of a dataset that are awaited. */
    void look(Transaction transaction, DatasetContract contract, Instant now) {
        String dataset = contract.dataset();
        String begin = WATCHED + dataset;
        List<String> known = moments.names(transaction, ServiceText.FILES + dataset + ":");
        Optional<DeliveryRules> rules = contract.arrival().deliveries();
        if (rules.isEmpty()) {
            moments.remove(transaction, begin);
            known.forEach(name -> settled(transaction, name, GIVEN_UP, now));
            return;
        }
        Instant since = moments.first(transaction, begin, now);
        Instant patience = now.minus(PATIENCE);
        Set<SenderTotals.Key> excused = Excuses.of(transaction, dataset);
        List<Delivery> awaited = rules.get().since(since.isAfter(patience) ? since : patience, now).stream()
                .filter(delivery -> !excused.contains(new SenderTotals.Key(Excuses.ALL, delivery.from())))
                .toList();
        known.stream()
                .filter(name -> awaited.stream()
                        .noneMatch(delivery -> name(dataset, delivery).equals(name)))
                .forEach(name -> settled(transaction, name, GIVEN_UP, now));
        boolean hasSenders = !contract.senders().expected().isEmpty();
        Optional<DeliveryGrid> grid =
                hasSenders ? DeliveryGrid.upToDate(transaction, contract, totals, now) : Optional.empty();
        if (awaited.isEmpty() || (hasSenders && grid.isEmpty())) {
            return;
        }
        Instant oldest = awaited.get(awaited.size() - 1).dueBefore().minus(EARLY);
        List<ArrivedFile> arrived = expectsNames(contract) ? files.stored(transaction, dataset, oldest) : List.of();
        boolean isFirst = true;
        for (int i = awaited.size() - 1; i >= 0; i--) {
            Delivery delivery = awaited.get(i);
            List<String> missing =
                    new ArrayList<>(expectsNames(contract) ? rules.get().missing(delivery, arrived) : List.of());
            grid.ifPresent(senders -> missing.addAll(senders.outstanding(delivery.from())));
            if (missing.isEmpty()) {
                reports.complete(transaction, contract, delivery, now);
                if (known.contains(name(dataset, delivery))) {
                    settled(transaction, name(dataset, delivery), THERE, now);
                }
            } else if (!delivery.due().isAfter(now) && !known.contains(name(dataset, delivery))) {
                alarm(transaction, name(dataset, delivery), rules.get().zone(), delivery, missing, now);
            }
            // What is complete and was due needs no further look, unless an older one still lacks files.
            isFirst &= missing.isEmpty() && !delivery.due().isAfter(now);
            if (isFirst) {
                moments.keep(transaction, begin, delivery.due());
            }
        }
    }

    /** Ends the alarms of datasets that have no contract any more. */
    void forgetOthers(Transaction transaction, Collection<String> datasets, Instant now) {
        moments.names(transaction, ServiceText.FILES).stream()
                .filter(name -> !datasets.contains(name.split(":", -1)[1]))
                .forEach(name -> settled(transaction, name, GIVEN_UP, now));
    }

    private void alarm(
            Transaction transaction, String name, ZoneId zone, Delivery delivery, List<String> missing, Instant now) {
        moments.keep(transaction, name, now);
        String due = TIME.format(delivery.due().atZone(zone)) + " " + zone;
        say(
                transaction,
                name,
                ServiceState.FAILING,
                Message.of("service.files.missing").with("due", due).with("files", missing),
                now);
    }

    private void settled(Transaction transaction, String name, Message detail, Instant now) {
        moments.remove(transaction, name);
        say(transaction, name, ServiceState.RUNNING, detail, now);
    }

    private void say(Transaction transaction, String name, ServiceState state, Message detail, Instant now) {
        events.publish(
                transaction,
                StageEvent.of(
                        "service-" + name + "-" + state + "-" + now.toEpochMilli(),
                        name,
                        StageEvent.BOT,
                        now,
                        new ServiceChanged(name, state, detail)));
    }

    private static String name(String dataset, Delivery delivery) {
        return ServiceText.FILES + dataset + ":" + delivery.from();
    }
}
