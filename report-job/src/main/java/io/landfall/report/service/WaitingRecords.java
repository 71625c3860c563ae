package io.landfall.report.service;

import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.totals.report.PeriodCommands;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** The records that were read and are not committed yet. What a person asks for goes first, then the reports of closed periods. */
final class WaitingRecords {
    /** So many are read ahead of commands, and as many of other events. */
    private static final int MAX_RECORDS = 500;

    private final List<Waiting> records = new ArrayList<>();

    /** A record; its event is empty if there is nothing (left) to do but to commit it. */
    record Waiting(TopicPartition partition, long offset, Optional<StageEvent> event) {
        private Optional<String> command() {
            return event.filter(own -> own.data() instanceof EventData.Command).map(StageEvent::id);
        }

        /** Whether it reports on the period of an earlier {@code onChange} command. */
        private boolean covers(Waiting earlier) {
            Optional<String> period = PeriodCommands.openPeriod(earlier.command());
            return period.isPresent()
                    && !command().equals(earlier.command())
                    && (period.equals(PeriodCommands.openPeriod(command()))
                            || command().orElse("").startsWith(period.get() + "-" + PeriodCommands.CLOSED));
        }

        private boolean isOfPerson() {
            return command().filter(id -> !id.startsWith(ReportReady.AUTOMATIC)).isPresent();
        }
    }

    void add(Waiting record) {
        records.add(record);
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    /** Whether no more should be read from a partition. */
    boolean isFull(TopicPartition partition) {
        return records.stream()
                        .filter(record -> isOfCommands(record.partition()) == isOfCommands(partition))
                        .count()
                >= MAX_RECORDS;
    }

    private static boolean isOfCommands(TopicPartition partition) {
        return partition.topic().equals(EventType.COMMAND.topic());
    }

    /** The one to serve now, of which there must be one. Those that only need a commit go first, once it is their turn. */
    Waiting next() {
        return records.stream()
                .filter(record -> record.event().isEmpty() && isOldest(record))
                .findFirst()
                .or(() -> records.stream().filter(Waiting::isOfPerson).findFirst())
                .or(() -> records.stream()
                        .filter(record -> PeriodCommands.isOfClosedPeriod(record.command()))
                        .findFirst()
                        .map(this::firstCoveredBy))
                .orElse(records.get(0));
    }

    /** An earlier report of its period must give way now, or it would follow the closing report. */
    private Waiting firstCoveredBy(Waiting closing) {
        return records.subList(0, records.indexOf(closing)).stream()
                .filter(closing::covers)
                .findFirst()
                .orElse(closing);
    }

    /** The event of a record, or only its result if it gives way. The newer record is not committed yet, so a restart finds it. */
    Optional<StageEvent> toServe(Waiting record) {
        boolean givesWay = records.stream().skip(records.indexOf(record)).anyMatch(later -> later.covers(record));
        return record.event().map(event -> givesWay ? ReportEvents.covered(event.id(), event.time()) : event);
    }

    /** Whether no earlier record of its partition waits, so that its offset may be committed. */
    boolean isOldest(Waiting record) {
        return records.stream()
                .filter(other -> other.partition().equals(record.partition()))
                .findFirst()
                .filter(record::equals)
                .isPresent();
    }

    /** Keeps the place of one that was served before its turn. */
    void markServed(Waiting record) {
        records.replaceAll(other ->
                other.equals(record) ? new Waiting(record.partition(), record.offset(), Optional.empty()) : other);
    }

    void remove(Waiting record) {
        records.remove(record);
    }

    /** These are read again from their committed offsets. */
    void forget(Collection<TopicPartition> partitions) {
        records.removeIf(record -> partitions.contains(record.partition()));
    }
}
