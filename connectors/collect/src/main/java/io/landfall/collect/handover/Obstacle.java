package io.landfall.collect.handover;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** Why an API gives no rows now: a note on HDFS, for the status, the web page and the chat. */
public final class Obstacle {
    /** A note counts for two minutes. */
    private static final Duration BETWEEN_NOTES = Duration.ofSeconds(30);

    /** Ends the name of a note. */
    public static final String SUFFIX = ".json";

    private final WebHdfs hdfs;
    private final String dataset;
    private final Clock clock;
    private Message text = Message.NONE;
    private Instant notedAt = Instant.MIN;
    private boolean mayBeThere = true;

    public Obstacle(WebHdfs hdfs, String dataset, Clock clock) {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.clock = clock;
    }

    /** Something is wrong. */
    public void met(Message problem) throws IOException, InterruptedException {
        if (!text.equals(problem)) {
            text = problem;
            notedAt = Instant.MIN;
        }
        note();
    }

    /** The API answers. */
    public void passed() throws IOException, InterruptedException {
        text = Message.NONE;
        if (mayBeThere) {
            hdfs.delete(path());
            mayBeThere = false;
        }
    }

    /** Keeps the note fresh. */
    public void note() throws IOException, InterruptedException {
        Instant now = clock.instant();
        if (!text.isEmpty() && (notedAt.equals(Instant.MIN) || now.isAfter(notedAt.plus(BETWEEN_NOTES)))) {
            hdfs.replace(
                    path(),
                    Json.bytes(Message.of("collect.obstacle")
                            .with("dataset", dataset)
                            .with("problem", text)));
            notedAt = now;
            mayBeThere = true;
        }
    }

    private String path() {
        return Layout.UNCOLLECTED + "/" + dataset + SUFFIX;
    }
}
