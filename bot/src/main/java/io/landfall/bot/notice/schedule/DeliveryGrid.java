package io.landfall.bot.notice.schedule;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.schedule.Delivery;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.totals.remark.DueSenders;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Which sender has delivered for which period. Periods are named by their first days. */
public final class DeliveryGrid {

    /** Missing files are looked for in so many of the newest periods. */
    private static final int MAX_OWED = 12;

    private final DeliveryRules rules;
    private final List<String> expected;
    private final DueSenders due;
    private final SenderTotals totals;
    private final Set<SenderTotals.Key> excused;
    private final Instant now;
    private final Optional<LocalDate> lastDelivered;
    private final NavigableSet<LocalDate> owed = new TreeSet<>(Comparator.reverseOrder());

    /** What became of a sender's file for a period. */
    public enum Status {
        DELIVERED,
        /** Its deadline has not passed. */
        AWAITED,
        MISSING,
        /** Someone said that it will not come. */
        EXCUSED,
        NOT_EXPECTED
    }

    /**
     * Files are owed from the first to the last period that anyone delivered for, and for those that were due since then.
     *
     * @param watchedSince earlier deadlines passed before the contract expected files, or were met
     */
    DeliveryGrid(
            DatasetContract contract,
            SenderTotals totals,
            Set<SenderTotals.Key> excused,
            Optional<Instant> watchedSince,
            Instant now) {
        this.rules = contract.arrival().deliveries().orElse(DeliveryRules.MONTHLY);
        this.expected = contract.senders().expected();
        this.totals = totals;
        this.excused = excused;
        this.now = now;
        LocalDate today = now.atZone(rules.zone()).toLocalDate();
        Map<LocalDate, Set<String>> delivered = new HashMap<>();
        totals.cells().forEach((key, sum) -> {
            if (sum.delivered()
                    && !key.period().equals(SenderTotals.UNDATED)
                    && !key.period().isAfter(today)) {
                delivered.computeIfAbsent(key.period(), any -> new HashSet<>()).add(key.sender());
            }
        });
        owed.addAll(delivered.keySet());
        this.due = new DueSenders(contract, delivered);
        this.lastDelivered = owed.stream().findFirst();
        if (!expected.isEmpty()) {
            if (!owed.isEmpty()) {
                addGaps(contract);
            }
            watchedSince.ifPresent(since -> rules.since(since, now).stream()
                    .filter(delivery ->
                            delivery.to().isBefore(today) || !delivery.due().isAfter(now))
                    .map(Delivery::from)
                    .forEach(owed::add));
        }
        while (owed.size() > MAX_OWED) {
            owed.pollLast();
        }
    }

    /** Adds the periods that no one has sent: those between deliveries, and for a form also those that are overdue since the last. */
    private void addGaps(DatasetContract contract) {
        Optional<FixedForm> form = TotalRules.of(contract).form();
        // Quarterly forms are deliveries for every third month.
        int step = rules.every() == ChronoUnit.MONTHS
                ? Math.max(1, form.map(FixedForm::months).orElse(1))
                : 1;
        LocalDate oldest = owed.last();
        LocalDate newest = owed.first();
        while (form.isPresent()
                && !rules.on(newest.plus(step, rules.every())).due().isAfter(now)) {
            newest = newest.plus(step, rules.every());
        }
        Stream.iterate(newest, period -> period.isAfter(oldest), period -> period.minus(step, rules.every()))
                .filter(period -> !due.in(period, rules.on(period).to()).isEmpty())
                .limit(MAX_OWED)
                .forEach(owed::add);
    }

    public static DeliveryGrid of(Transaction transaction, DatasetContract contract, SenderTotals totals, Instant now) {
        return new DeliveryGrid(
                contract,
                totals,
                Excuses.of(transaction, contract.dataset()),
                new Moments().find(transaction, MissingFiles.WATCHED + contract.dataset()),
                now);
    }

    /** Empty while it may lack a stored file: a slow publisher must not make a sender late. */
    public static Optional<DeliveryGrid> upToDate(
            Transaction transaction, DatasetContract contract, KeptTotals totals, Instant now) {
        KeptTotals.Known known = totals.of(contract, TotalRules.of(contract).total());
        return known.totals().filter(sums -> !known.isBehind()).map(sums -> of(transaction, contract, sums, now));
    }

    /** The delivery with the first deadline after a time. */
    public Delivery dueAfter(Instant time) {
        List<Delivery> open = rules.since(time, time);
        Delivery oldest = open.get(open.size() - 1);
        return oldest.due().isAfter(time) ? oldest : rules.on(oldest.to().plusDays(1));
    }

    /** What people call a period. */
    public String title(LocalDate period, Texts texts) {
        if (rules.every() == ChronoUnit.MONTHS) {
            return texts.month(YearMonth.from(period));
        }
        return texts.day(period)
                + (rules.every() == ChronoUnit.WEEKS
                        ? " – " + texts.day(rules.on(period).to())
                        : "");
    }

    /** The deadline of a period, with the contract's time zone. */
    public String deadline(LocalDate period, Texts texts) {
        ZoneId zone = rules.zone() instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : rules.zone();
        return texts.value(LocalDateTime.ofInstant(rules.on(period).due(), zone).toString()) + " (" + zone + ")";
    }

    /** How long periods are, and when they are due. */
    public DeliveryRules rules() {
        return rules;
    }

    /** The periods that have rows or are owed, the newest first. */
    public List<LocalDate> periods() {
        return Stream.concat(owed.stream(), totals.cells().keySet().stream().map(SenderTotals.Key::period))
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** The periods that overlap one of the calendar, the oldest first. */
    public List<LocalDate> periodsIn(CalendarPeriod calendar) {
        return Stream.iterate(
                        rules.on(calendar.first()).from(),
                        day -> !day.isAfter(calendar.last()),
                        day -> rules.on(day).to().plusDays(1))
                .toList();
    }

    /** The newest period that has begun, and that anyone has delivered for. */
    public Optional<LocalDate> lastDelivered() {
        return lastDelivered;
    }

    /** Of a sender's file for a period. */
    public Status status(String sender, LocalDate period) {
        if (totals.of(sender, period).delivered()) {
            return Status.DELIVERED;
        }
        if (!isDue(sender, period)) {
            return Status.NOT_EXPECTED;
        }
        if (isExcused(sender, period)) {
            return Status.EXCUSED;
        }
        if (!owed.contains(period)) {
            return Status.NOT_EXPECTED;
        }
        return rules.on(period).due().isAfter(now) ? Status.AWAITED : Status.MISSING;
    }

    /** The periods for which a sender's file is overdue, the newest first. */
    public List<LocalDate> missing(String sender) {
        return owed.stream()
                .filter(period -> status(sender, period) == Status.MISSING)
                .toList();
    }

    /** The senders who are late, each with the titles of the periods that are overdue. */
    public Map<String, List<String>> overdue(Texts texts) {
        Map<String, List<String>> late = new LinkedHashMap<>();
        for (String sender : expected) {
            missing(sender)
                    .forEach(period -> late.computeIfAbsent(sender, any -> new ArrayList<>())
                            .add(title(period, texts)));
        }
        return late;
    }

    /** What a sender should send next, the oldest first: what they owe, or else the first open period from today on. */
    public List<Delivery> next(String sender) {
        List<Delivery> open = owed.descendingSet().stream()
                .filter(period -> isOutstanding(sender, period))
                .map(rules::on)
                .toList();
        return open.isEmpty()
                ? Stream.iterate(
                                rules.on(now.atZone(rules.zone()).toLocalDate()),
                                delivery -> rules.on(delivery.to().plusDays(1)))
                        .limit(MAX_OWED)
                        .filter(delivery -> isOutstanding(sender, delivery.from()))
                        .limit(1)
                        .toList()
                : open;
    }

    /** Whether a period lacks the file of an expected sender, due or not. */
    public boolean isOutstanding(String sender, LocalDate period) {
        return isDue(sender, period) && !totals.of(sender, period).delivered() && !isExcused(sender, period);
    }

    private boolean isDue(String sender, LocalDate period) {
        return !period.equals(SenderTotals.UNDATED)
                && due.isDue(sender, period, rules.on(period).to());
    }

    /** The senders without whose files a period is not complete, whether it is due or not. */
    public List<String> outstanding(LocalDate period) {
        return expected.stream().filter(sender -> isOutstanding(sender, period)).toList();
    }

    /** Whether no file at all is expected for a period. */
    public boolean isExcused(LocalDate period) {
        return excused.contains(new SenderTotals.Key(Excuses.ALL, period));
    }

    private boolean isExcused(String sender, LocalDate period) {
        return isExcused(period) || excused.contains(new SenderTotals.Key(sender, period));
    }
}
