package io.landfall.bot.page.sender;

import io.landfall.bot.notice.reminder.Reminders;
import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.schedule.Delivery;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Some periods of the grid of senders and periods, with what became of each delivery. */
public final class DeliveryTable {
    /** How many periods a page shows. */
    public static final int MAX_PERIODS = 6;

    private static final int MAX_FILES = 5_000;

    private final DatasetContract contract;
    private final SenderTotals totals;
    private final DeliveryGrid grid;
    private final List<LocalDate> periods;
    private final Map<SenderTotals.Key, Instant> reminded;
    private final Instant firstArrival;
    private final LocalDate next;

    /** The keys of the files that need attention, by their ids. */
    private final Map<String, String> needingAttention = new HashMap<>();

    /** The key of a file without stored rows, by the delivery that it was probably meant for. */
    private final Map<SenderTotals.Key, String> attempts = new HashMap<>();

    /** Deliveries with a file that came in time and has since given way to a corrected one. */
    private final Set<SenderTotals.Key> corrected = new HashSet<>();

    /** The key of an amber file, dismissed or not, by its delivery. */
    private final Map<SenderTotals.Key, String> amber = new HashMap<>();

    /** What the grid shows. */
    public enum State {
        DELIVERED("stored"),
        /** Delivered after the deadline. */
        LATE("late"),
        /** Rows were rejected, or a file came and is not stored. */
        CORRECTION("partly"),
        /** Its file counts, and is amber. */
        UNCONFIRMED("unusual"),
        MISSING("failed"),
        AWAITED(""),
        EXCUSED(""),
        NOT_EXPECTED("");

        private final String style;

        State(String style) {
            this.style = style;
        }

        /** Its class in the style sheets. */
        public String style() {
            return style;
        }
    }

    /**
     * A sender's delivery for a period.
     *
     * @param file the key of the file to correct
     * @param time when it arrived, or else when the sender was last reminded
     */
    public record Cell(State state, Optional<String> file, Optional<Instant> time) {}

    private record SentFile(String id, String key, String sender, Instant arrived, boolean isStored) {}

    /** Reads the periods after the newest {@code skipped} ones. */
    DeliveryTable(Transaction transaction, DatasetContract contract, SenderTotals totals, int skipped, Instant now) {
        this.contract = contract;
        this.totals = totals;
        this.grid = DeliveryGrid.of(transaction, contract, totals, now);
        this.next = grid.dueAfter(now).from();
        this.periods = Stream.concat(Stream.of(next), grid.periods().stream())
                .filter(period -> !period.equals(SenderTotals.UNDATED))
                .distinct()
                .sorted(Comparator.reverseOrder())
                .skip(skipped)
                .limit(MAX_PERIODS + 1L)
                .toList();
        this.reminded = Reminders.sent(
                transaction, contract.dataset(), periods.isEmpty() ? next : periods.get(periods.size() - 1));
        this.firstArrival = transaction
                .query(
                        "select min(arrived_at) from landed_file where dataset = ?",
                        row -> Transaction.instant(row, "min").orElse(now),
                        contract.dataset())
                .get(0);
        transaction
                .query(
                        "select body from landed_file where dataset = ? and unusual order by listed_at desc limit ?",
                        FileStates::read,
                        contract.dataset(),
                        MAX_FILES)
                .forEach(this::markAmber);
        for (SentFile file : files(transaction, "in_attention")) {
            needingAttention.put(file.id(), file.key());
            if (!file.isStored()) {
                attempts.putIfAbsent(
                        new SenderTotals.Key(
                                file.sender(), nearest(file.arrived()).from()),
                        file.key());
            }
        }
        for (SentFile file : files(transaction, "not in_stored and rows_stored > 0")) {
            Delivery delivery = nearest(file.arrived());
            if (!file.arrived().isAfter(delivery.due())) {
                corrected.add(new SenderTotals.Key(file.sender(), delivery.from()));
            }
        }
    }

    private void markAmber(FileState file) {
        String sender = contract.senders().nameOf(file.sender().orElse(""));
        Optional<Span> span = file.kept()
                .map(kept -> kept.version().facts())
                .flatMap(facts -> facts.span().or(() -> facts.date().map(date -> new Span(date, date))));
        for (LocalDate period : periods) {
            Span days =
                    new Span(period.atStartOfDay(), grid.rules().on(period).to().atStartOfDay()).wholeDays();
            if (span.map(days::overlaps)
                    .orElseGet(() ->
                            nearest(file.since().orElse(Instant.EPOCH)).from().equals(period))) {
                amber.putIfAbsent(
                        new SenderTotals.Key(sender, period), file.file().key());
            }
        }
    }

    private List<SentFile> files(Transaction transaction, String condition) {
        return transaction.query(
                "select file_id, file_key, sender, name, arrived_at, in_stored from landed_file where dataset = ? and arrived_at is not null and "
                        + condition + " order by listed_at desc limit ?",
                row -> new SentFile(
                        row.getString("file_id"),
                        row.getString("file_key"),
                        sender(row),
                        Transaction.instant(row, "arrived_at").orElseThrow(),
                        row.getBoolean("in_stored")),
                contract.dataset(),
                MAX_FILES);
    }

    private String sender(ResultSet row) throws SQLException {
        String name = row.getString("name");
        return Transaction.text(row, "sender")
                .map(contract.senders()::nameOf)
                .or(() -> contract.senders().ofPath(name))
                .orElse("");
    }

    /** The delivery whose deadline is nearest to a file's arrival. */
    private Delivery nearest(Instant arrived) {
        Delivery after = grid.dueAfter(arrived);
        boolean isNearer =
                Duration.between(arrived, after.due()).compareTo(Duration.between(after.dueBefore(), arrived)) <= 0;
        return isNearer ? after : grid.rules().on(after.from().minusDays(1));
    }

    /** The periods that are shown, the oldest first. */
    public List<LocalDate> periods() {
        return periods.stream().limit(MAX_PERIODS).sorted().toList();
    }

    /** Whether there are earlier ones. */
    public boolean hasOlder() {
        return periods.size() > MAX_PERIODS;
    }

    /** Names the periods and their deadlines. */
    public DeliveryGrid grid() {
        return grid;
    }

    /** What became of a sender's file for a period. */
    public Cell cell(String sender, LocalDate period) {
        SenderTotals.Key key = new SenderTotals.Key(sender, period);
        SenderTotals.Arrival arrival = totals.arrivals().get(key);
        if (arrival != null && amber.containsKey(key)) {
            return new Cell(
                    State.UNCONFIRMED,
                    Optional.of(amber.get(key)),
                    Optional.of(arrival.first()).filter(Instant.EPOCH::isBefore));
        }
        if (arrival != null) {
            Optional<String> faulty = arrival.withRejects().stream()
                    .flatMap(id -> Stream.ofNullable(needingAttention.get(id)))
                    .findFirst();
            State state = isLate(key, arrival.first()) ? State.LATE : State.DELIVERED;
            return new Cell(
                    faulty.isPresent() ? State.CORRECTION : state,
                    faulty,
                    Optional.of(arrival.first()).filter(Instant.EPOCH::isBefore));
        }
        boolean isOutstanding = grid.isOutstanding(sender, period);
        if (isOutstanding && attempts.containsKey(key)) {
            return new Cell(State.CORRECTION, Optional.of(attempts.get(key)), Optional.empty());
        }
        State state = isOutstanding && period.equals(next)
                ? State.AWAITED
                : State.valueOf(grid.status(sender, period).name());
        return new Cell(
                state, Optional.empty(), Optional.ofNullable(reminded.get(key)).filter(any -> isOutstanding));
    }

    /** Periods that were due before the dataset had any file were loaded afterwards; no one was late for them. */
    private boolean isLate(SenderTotals.Key key, Instant arrived) {
        Instant due = grid.rules().on(key.period()).due();
        return contract.arrival().deliveries().isPresent()
                && arrived.isAfter(due)
                && due.isAfter(firstArrival)
                && !corrected.contains(key)
                && contract.senders().expected().contains(key.sender());
    }
}
