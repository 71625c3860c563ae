package io.landfall.system.demo;

import io.landfall.contract.event.EventType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Records that no part of Landfall would write, on every topic. */
final class PoisonRecords {
    private static final long SEED = 20261217;

    private static final List<String> COMMANDS = List.of(
            "{'verb':'verify','arguments':{'dataset':'climate-daily','from':null},'requestedBy':'x'}",
            "{'verb':'rescale','arguments':{'parallelism':null},'requestedBy':'x'}",
            "{'verb':'rescale','arguments':null,'requestedBy':'x'}",
            "{'verb':'report','arguments':{'dataset':null},'requestedBy':'x'}",
            "{'verb':'report','arguments':{'dataset':['climate-daily']},'requestedBy':{}}",
            "{'verb':'rollback','arguments':{'savepoint':null,'release':7},'requestedBy':null}",
            "{'verb':null,'arguments':{},'requestedBy':'x'}",
            "{'verb':'pause','arguments':{'dataset':'climate-daily','colour':'red'},'requestedBy':'x'}");

    private static final List<String> EVENTS = List.of(
            "null",
            "[]",
            "{}",
            "{'file':null}",
            "{'file':{'dataset':'../../etc','fileId':'x','generation':-1,'name':null},'rows':null,'message':null}",
            "{'commandId':null,'outcome':'MAYBE','message':null,'service':null,'state':null,'detail':null}",
            "{'reportId':null,'documents':[null],'title':7}");

    private PoisonRecords() {}

    /** Sends them; returns the ids of the commands that can be answered. */
    static List<String> send(String bootstrapServers) throws Exception {
        Random random = new Random(SEED);
        List<String> ids = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            List<Future<?>> sent = new ArrayList<>();
            for (EventType type : EventType.values()) {
                for (int i = 0; i < 20; i++) {
                    byte[] noise = new byte[random.nextInt(2_000)];
                    random.nextBytes(noise);
                    sent.add(producer.send(new ProducerRecord<>(type.topic(), noise)));
                }
                sent.add(producer.send(new ProducerRecord<>(type.topic(), null)));
                for (String json : EVENTS) {
                    sent.add(producer.send(event(type, "poison-" + random.nextLong(), json)));
                    sent.add(producer.send(event(type, "i".repeat(10_000), json)));
                }
            }
            for (String json : COMMANDS) {
                String id = "poison-" + ids.size();
                ids.add(id);
                sent.add(producer.send(event(EventType.COMMAND, id, json)));
            }
            for (Future<?> each : sent) {
                each.get();
            }
        }
        return ids;
    }

    private static ProducerRecord<byte[], byte[]> event(EventType type, String id, String json) {
        ProducerRecord<byte[], byte[]> event =
                new ProducerRecord<>(type.topic(), json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        Map.of(
                        "ce_specversion", "1.0",
                        "ce_id", id,
                        "ce_type", type.topic(),
                        "ce_source", "/test",
                        "ce_subject", "poison",
                        "ce_time", "2026-01-01T00:00:00Z",
                        "content-type", "application/json")
                .forEach((name, value) -> event.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return event;
    }
}
