package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the notes that a service leaves on HDFS while something keeps it from working. */
final class ServiceNotes implements HealthCheck {
    /** The service writes more often, unless it has ended. */
    private static final Duration VALID = Duration.ofMinutes(2);

    private final WebHdfs hdfs;
    private final String folder;
    private final Message allIsWell;

    /**
     * Reads the notes in a folder.
     *
     * @param allIsWell what is said when there are none
     */
    ServiceNotes(WebHdfs hdfs, String folder, Message allIsWell) {
        this.hdfs = hdfs;
        this.folder = folder;
        this.allIsWell = allIsWell;
    }

    @Override
    public Optional<ServiceHealth> judge(Instant now) throws IOException, InterruptedException {
        List<Message> notes = new ArrayList<>();
        List<WebHdfs.Entry> all = hdfs.list(folder);
        for (WebHdfs.Entry note : all) {
            if (!note.name().startsWith(".") && note.modified().plus(VALID).isAfter(now)) {
                hdfs.bytes(folder + "/" + note.name())
                        .map(bytes -> read(note.name(), bytes))
                        .ifPresent(notes::add);
            }
        }
        if (!notes.isEmpty()) {
            return Optional.of(new ServiceHealth(
                    ServiceState.FAILING, Message.of("publish.notes").with("notes", notes)));
        }
        return all.isEmpty()
                ? Optional.of(new ServiceHealth(ServiceState.RUNNING, allIsWell))
                : Optional.empty(); // the service has ended, and nothing is known
    }

    /** A note is a message in JSON, or an English text. */
    private static Message read(String name, byte[] note) {
        return name.endsWith(".json")
                ? Json.read(note, Message.class)
                : Message.uncoded(new String(note, StandardCharsets.UTF_8));
    }
}
