package io.landfall.contract.event;

import io.landfall.contract.layout.FileRef;
import java.time.Instant;

/**
 * An event in memory. {@link CloudEventCodec} converts it for Kafka.
 *
 * @param id deterministic id; unchanged if the event is published again
 * @param key Kafka key and CloudEvents {@code subject}: the file id, or another subject
 * @param source CloudEvents {@code source}: the part that publishes it, such as {@code /landfall/flink-job}
 * @param time when it happened
 * @param sequence order of the events with the same key and generation
 * @param data data of the event's type
 */
public record StageEvent(String id, String key, String source, Instant time, int sequence, EventData data) {
    /** Source of the streaming job's events. */
    public static final String FLINK_JOB = "/landfall/flink-job";

    /** Source of the report service's events. */
    public static final String REPORT_JOB = "/landfall/report-job";

    public static final String BOT = "/landfall/bot";

    public static final String DEPLOYER = "/landfall/deployer";

    /**
     * Creates the event for a stage of a file. Its id is {@code <fileId>-g<generation>-<stage>}; for a waiting file
     * {@code …-waiting-<hash>}, with a hash of version and reason. Waiting events come before all other stages.
     */
    public static StageEvent ofFile(FileRef file, Instant time, EventData data) {
        EventType type = EventType.of(data);
        if (data instanceof EventData.FileArrived arrived && arrived.state() == EventData.ArrivalState.WAITING) {
            String what = arrived.bytes() + " " + arrived.modified() + " "
                    + arrived.waitingFor().orElse("");
            String id = file.key() + "-waiting-" + FileRef.idOf(file.dataset(), what);
            return new StageEvent(id, file.fileId(), FLINK_JOB, time, type.sequence() / 2, data);
        }
        return new StageEvent(file.key() + "-" + type.word(), file.fileId(), FLINK_JOB, time, type.sequence(), data);
    }

    /** An event with the sequence of its type. */
    public static StageEvent of(String id, String key, String source, Instant time, EventData data) {
        return new StageEvent(id, key, source, time, EventType.of(data).sequence(), data);
    }

    public EventType type() {
        return EventType.of(data);
    }
}
