package io.landfall.report.query;

import io.landfall.contract.schedule.ArrivedFile;
import io.landfall.contract.schedule.Delivery;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.schedule.ExpectedFiles;
import io.landfall.contract.sender.ExcusedPeriods;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** What became of the files that a contract expects, for the table {@code expected}. */
final class ExpectedRows {
    static final String COLUMNS = "name STRING, sender STRING, from_day DATE, to_day DATE, due TIMESTAMP_NTZ,"
            + " wanted INT, arrived INT, last_arrived TIMESTAMP_NTZ, state STRING";

    private final DeliveryRules rules;
    private final List<ArrivedFile> arrivals;
    private final boolean hasTime;

    /**
     * Takes what a contract expects, and what came.
     *
     * @param arrivals of all files, also older generations
     * @param hasTime whether the report is about the times of rows: then it has the deliveries of its days, otherwise those
     *     that were due on its days
     */
    ExpectedRows(DeliveryRules rules, List<ArrivedFile> arrivals, boolean hasTime) {
        this.rules = rules;
        this.arrivals = arrivals;
        this.hasTime = hasTime;
    }

    /** The rows for some days, the oldest delivery first. Nothing was expected before the first file came. */
    List<Row> of(LocalDate from, LocalDate to, ExcusedPeriods excused) {
        List<Instant> times = arrivals.stream()
                .map(ArrivedFile::at)
                .filter(at -> at.isAfter(Instant.EPOCH))
                .sorted()
                .toList();
        if (times.isEmpty()) {
            return List.of();
        }
        Instant newest = times.get(times.size() - 1);
        LocalDate first = day(times.get(0)).minusDays(rules.latency());
        LocalDate last = day(newest);
        List<Row> rows = new ArrayList<>();
        Delivery delivery = rules.on(first.isBefore(from) ? from.minusDays(rules.latency()) : first);
        for (; !delivery.from().isAfter(last); delivery = rules.on(delivery.to().plusDays(1))) {
            LocalDate counted = hasTime ? delivery.from() : day(delivery.due());
            if (!counted.isBefore(from) && !counted.isAfter(to)) {
                for (ExpectedFiles files : rules.files()) {
                    Row row = row(files, delivery, newest);
                    if (!"missing".equals(row.get(row.size() - 1))
                            || !excused.covers(ExcusedPeriods.ALL, delivery.from())) {
                        rows.add(row);
                    }
                }
            }
        }
        return Collections.unmodifiableList(rows);
    }

    private static LocalDate day(Instant time) {
        return time.atOffset(ZoneOffset.UTC).toLocalDate();
    }

    private Row row(ExpectedFiles files, Delivery delivery, Instant newest) {
        // A file that was corrected later came when it came first.
        List<Instant> there = files.in(delivery, arrivals).stream()
                .collect(Collectors.toMap(
                        ArrivedFile::name, ArrivedFile::at, (one, other) -> one.isBefore(other) ? one : other))
                .values()
                .stream()
                .sorted()
                .toList();
        return RowFactory.create(
                files.in(delivery),
                files.sender(),
                delivery.from(),
                delivery.to(),
                ReportTables.local(delivery.due()),
                files.count(),
                there.size(),
                there.isEmpty() ? null : ReportTables.local(there.get(there.size() - 1)),
                state(files, delivery, there, newest));
    }

    /** Nothing that is due after the newest file is missing yet: the same files always give the same report. */
    private static String state(ExpectedFiles files, Delivery delivery, List<Instant> there, Instant newest) {
        if (there.size() < files.count()) {
            return delivery.due().isAfter(newest) ? "expected" : "missing";
        }
        return there.get(files.count() - 1).isAfter(delivery.due()) ? "late" : "in time";
    }
}
