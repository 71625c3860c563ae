package io.landfall.report.query.total;

import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.schedule.Delivery;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.schedule.ExpectedFiles;
import io.landfall.contract.sender.ExcusedPeriods;
import io.landfall.contract.total.UnitTotals;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.query.total.SummedRows.Cell;
import io.landfall.totals.remark.DueSenders;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** The rows of the tables {@code sources} and {@code warnings}: what a report is made of, and what it lacks. */
final class SourceTables {
    static final String COLUMNS = "file STRING, sender STRING, number BIGINT, rejected BIGINT, left_out BIGINT";
    static final String WARNING_COLUMNS = "kind STRING, remark STRING";

    private static final int MAX_LISTED = 100;
    private static final int MAX_PERIODS = 12;

    private final ReportSource source;
    private final SummedRows rows;
    private final DeliveryRules rules;
    private final Map<String, Long> counted;
    private final List<SourceFile> used;

    SourceTables(ReportSource source, SummedRows rows) {
        this.source = source;
        this.rows = rows;
        this.rules = source.contract().arrival().deliveries().orElse(DeliveryRules.MONTHLY);
        this.counted = rows.counted().stream()
                .collect(Collectors.toMap(Cell::fileId, cell -> cell.sums().rows(), Long::sum));
        Map<String, LocalDate> begins = rows.counted().stream()
                .collect(Collectors.toMap(
                        Cell::fileId,
                        cell -> cell.day().orElse(LocalDate.MAX),
                        BinaryOperator.minBy(Comparator.<LocalDate>naturalOrder())));
        this.used = source.sealed().stream()
                .filter(file ->
                        counted.containsKey(file.id()) || (file.entry().rows().stored() == 0 && mayBelong(file)))
                .sorted(Comparator.comparing(SourceFile::sender)
                        .thenComparing(file -> begins.getOrDefault(file.id(), LocalDate.MAX)))
                .toList();
    }

    /** The days of most files without stored rows are not known, but none arrives before them. */
    private boolean mayBelong(SourceFile file) {
        return source.mayAwait(file)
                && source.extent()
                        .from()
                        .filter(arrival(file).toLocalDate()::isBefore)
                        .isEmpty();
    }

    private ZonedDateTime arrival(SourceFile file) {
        return file.entry()
                .timings()
                .getOrDefault(LedgerEntry.ARRIVED, file.entry().sealedAt())
                .atZone(rules.zone());
    }

    List<Row> files() {
        List<Row> files = new ArrayList<>();
        used.stream()
                .limit(MAX_LISTED)
                .forEach(file -> files.add(
                        row(file.label(), Optional.of(file.sender()).filter(name -> !name.isEmpty()), List.of(file))));
        if (used.size() > MAX_LISTED) {
            files.add(row(more(used).in(source.language()), Optional.empty(), used.subList(MAX_LISTED, used.size())));
        }
        return files;
    }

    private static Message more(List<?> all) {
        return Message.of("totals.more").with("count", all.size() - MAX_LISTED);
    }

    private Row row(String name, Optional<String> sender, List<SourceFile> entries) {
        RowCounts read = entries.stream().map(file -> file.entry().rows()).reduce(RowCounts.NONE, RowCounts::plus);
        return RowFactory.create(
                name,
                sender.orElse(null),
                entries.stream()
                        .mapToLong(file -> counted.getOrDefault(file.id(), 0L))
                        .sum(),
                read.quarantined(),
                read.skipped());
    }

    /** Takes the rows of the table {@code expected}, which only contracts with files that are expected by name need. */
    List<Row> warnings(Supplier<List<Row>> expected, Supplier<ExcusedPeriods> excused) {
        // As on the dataset's page, senders take the place of the one file of any name that is expected by default.
        boolean isOnlyBySenders = !source.contract().senders().expected().isEmpty()
                && rules.files().equals(List.of(ExpectedFiles.ANY));
        Stream<Message> named = rules.files().isEmpty() || isOnlyBySenders
                ? Stream.empty()
                : expected.get().stream()
                        .filter(row -> "missing".equals(row.getAs("state")))
                        .map(row -> Message.of("totals.missing-file").with("file", row.<String>getAs("name")));
        Predicate<String> isChosen = source.extent().chooses();
        return Stream.of(
                        warnings("missing", Stream.concat(absentSenders(excused, false), named)),
                        warnings(
                                "failed",
                                source.files().all().stream()
                                        .filter(file -> isChosen.test(file.name())
                                                && mayBelong(file)
                                                && !file.entry().answers().containsValue(Question.REFUSE))
                                        .flatMap(file -> failure(file).stream())),
                        warnings(
                                "rejected",
                                used.stream()
                                        .filter(file -> file.entry().rows().quarantined() > 0)
                                        .map(file -> Message.of("totals.rejected")
                                                .with("file", file.label())
                                                .with(
                                                        "count",
                                                        file.entry().rows().quarantined()))),
                        warnings(
                                "unusual",
                                used.stream()
                                        .filter(file -> file.status() == FileStatus.AMBER)
                                        .map(SourceTables::doubt)),
                        warnings(
                                "units",
                                rows.withoutTotal().stream()
                                        .map(column -> Message.of("totals.many-units")
                                                .with(
                                                        "column",
                                                        source.contract().titleOf(column))
                                                .with("max", UnitTotals.MAX_UNITS))))
                .flatMap(Function.identity())
                .toList();
    }

    /** The senders without a file for whom no one waits. */
    List<Row> excused(Supplier<ExcusedPeriods> excused) {
        return warnings("excused", absentSenders(excused, true)).toList();
    }

    private Stream<Row> warnings(String kind, Stream<Message> remarks) {
        List<Message> all = remarks.toList();
        return (all.size() > MAX_LISTED
                        ? Stream.concat(all.stream().limit(MAX_LISTED), Stream.of(more(all)))
                        : all.stream())
                .map(remark -> RowFactory.create(kind, remark.in(source.language())));
    }

    private static Optional<Message> failure(SourceFile file) {
        return file.status() == FileStatus.WAITS
                ? Optional.of(Message.of("totals.waiting").with("file", file.label()))
                : file.entry()
                        .failure()
                        .filter(any -> file.status() == FileStatus.FAILED)
                        .map(why -> Message.of("totals.failed")
                                .with("file", file.label())
                                .with("reason", why.coded()));
    }

    private static Message doubt(SourceFile file) {
        List<Message> reasons = Unusual.of(file.entry());
        return reasons.isEmpty()
                ? Message.of("totals.amber").with("files", file.label())
                : Message.of("totals.unusual").with("file", file.label()).with("reasons", Message.all(reasons));
    }

    /** Senders owe a file for each period of the report since the first delivery; without a last day, up to the last delivery. */
    private Stream<Message> absentSenders(Supplier<ExcusedPeriods> excuses, boolean areExcused) {
        List<String> expected = source.contract().senders().expected();
        if (expected.isEmpty() || source.extent().files().isPresent()) {
            return Stream.empty();
        }
        NavigableMap<LocalDate, Set<String>> delivered = delivered();
        if (delivered.isEmpty()) {
            return Stream.empty();
        }
        LocalDate newestArrival = source.sealed().stream()
                .map(file -> arrival(file).toLocalDate())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        LocalDate over = Collections.max(
                List.of(delivered.lastKey(), rules.on(newestArrival).from().minusDays(1)));
        LocalDate last = source.extent()
                .to()
                .filter(any -> source.hasTime())
                .map(to -> Collections.min(List.of(to, over)))
                .orElse(delivered.lastKey());
        LocalDate first = source.extent()
                .from()
                .filter(any -> source.hasTime())
                .filter(delivered.firstKey()::isBefore)
                .orElse(delivered.firstKey());
        ExcusedPeriods excused = excuses.get();
        DueSenders due = new DueSenders(source.contract(), delivered);
        return Stream.iterate(
                        rules.on(last),
                        period -> !period.to().isBefore(first),
                        period -> rules.on(period.from().minusDays(1)))
                .limit(MAX_PERIODS)
                .filter(period -> endsForm(period, delivered.lastKey()))
                .sorted(Comparator.comparing(Delivery::from))
                .flatMap(period -> {
                    Set<String> present = delivered.getOrDefault(period.from(), Set.of());
                    String missing = due.in(period.from(), period.to()).stream()
                            .filter(sender ->
                                    !present.contains(sender) && excused.covers(sender, period.from()) == areExcused)
                            .collect(Collectors.joining(", "));
                    return missing.isEmpty()
                            ? Stream.empty()
                            : Stream.of(
                                    areExcused
                                            ? Message.of("totals.excused")
                                                    .with("senders", missing)
                                                    .with("period", name(period))
                                            : Message.of("totals.missing")
                                                    .with("senders", missing)
                                                    .with("period", name(period)));
                });
    }

    /** A quarterly form is a delivery for every third month. */
    private boolean endsForm(Delivery period, LocalDate delivered) {
        int months = source.rules().form().map(FixedForm::months).orElse(1);
        return rules.every() != ChronoUnit.MONTHS
                || ChronoUnit.MONTHS.between(period.from(), delivered) % Math.max(1, months) == 0;
    }

    private Message name(Delivery period) {
        return rules.every() == ChronoUnit.MONTHS
                ? Message.text(SumTables.name(YearMonth.from(period.from()), source.language()))
                : Message.of("totals.days").with("from", period.from()).with("to", period.to());
    }

    /** The senders who have delivered, by the first days of the periods. */
    private NavigableMap<LocalDate, Set<String>> delivered() {
        Map<String, Map<LocalDate, Long>> periods = new HashMap<>();
        if (source.hasTime()) {
            rows.cellsOfAllDays()
                    .forEach(cell -> cell.day()
                            .ifPresent(day -> periods.computeIfAbsent(cell.fileId(), any -> new HashMap<>())
                                    .merge(rules.on(day).from(), cell.sums().rows(), Long::sum)));
        } else {
            for (SourceFile file : used) {
                Instant arrived = arrival(file).toInstant();
                List<Delivery> open = rules.since(arrived, arrived);
                periods.put(file.id(), Map.of(open.get(open.size() - 1).from(), 1L));
            }
        }
        NavigableMap<LocalDate, Set<String>> delivered = new TreeMap<>();
        periods.forEach((file, counts) -> {
            long largest = Collections.max(counts.values());
            counts.entrySet().stream()
                    .filter(count -> source.rules().delivers(count.getValue(), largest))
                    .forEach(count -> delivered
                            .computeIfAbsent(count.getKey(), any -> new HashSet<>())
                            .add(rows.sender(file)));
        });
        return delivered;
    }
}
