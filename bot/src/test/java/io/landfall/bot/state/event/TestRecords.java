package io.landfall.bot.state.event;

import io.cloudevents.kafka.CloudEventSerializer;
import io.landfall.contract.event.CloudEventCodec;
import io.landfall.contract.event.StageEvent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/** Events as they lie on the one partition of their topic. */
public final class TestRecords {
    private TestRecords() {}

    public static ConsumerRecord<byte[], byte[]> of(long offset, StageEvent event) {
        return of(offset, event, event.time());
    }

    static ConsumerRecord<byte[], byte[]> of(long offset, StageEvent event, Instant timestamp) {
        Headers headers = new RecordHeaders();
        byte[] value;
        try (CloudEventSerializer serializer = new CloudEventSerializer()) {
            value = serializer.serialize(event.type().topic(), headers, CloudEventCodec.encode(event));
        }
        return of(event.type().topic(), offset, timestamp.toEpochMilli(), headers, value);
    }

    public static ConsumerRecord<byte[], byte[]> of(
            String topic, long offset, Headers headers, byte @Nullable [] value) {
        return of(topic, offset, 0, headers, value);
    }

    private static ConsumerRecord<byte[], byte[]> of(
            String topic, long offset, long timestamp, Headers headers, byte @Nullable [] value) {
        byte[] key = "key".getBytes(StandardCharsets.UTF_8);
        return new ConsumerRecord<>(
                topic, 0, offset, timestamp, TimestampType.CREATE_TIME, 0, 0, key, value, headers, Optional.empty());
    }
}
