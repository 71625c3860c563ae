package io.landfall.collect;

import io.landfall.contract.event.EventType;
import io.landfall.servers.KafkaBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** One Kafka broker for all tests of this module. */
final class SharedBroker implements AutoCloseable {
    private final Path folder;
    private final KafkaBroker broker;

    SharedBroker() throws Exception {
        folder = Files.createTempDirectory("landfall-broker-");
        broker = KafkaBroker.start(folder);
        broker.create(List.of(EventType.COMMAND.topic()));
    }

    KafkaBroker broker() {
        return broker;
    }

    @Override
    public void close() throws IOException {
        broker.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
