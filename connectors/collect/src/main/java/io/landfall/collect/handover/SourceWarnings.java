package io.landfall.collect.handover;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records that a dataset's rows differ from their source although collecting goes on. The status, the web page and the chat
 * show a warning for a day after it was written; it stays on HDFS.
 */
public final class SourceWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(SourceWarnings.class);

    private final WebHdfs hdfs;
    private final String dataset;
    private final Set<String> written = new HashSet<>();

    public SourceWarnings(WebHdfs hdfs, String dataset) {
        this.hdfs = hdfs;
        this.dataset = dataset;
    }

    /** Warns once about a subject, also across restarts. */
    public void once(String subject, Message problem) throws IOException, InterruptedException {
        if (!written.contains(subject) && hdfs.modified(path(subject)).isEmpty()) {
            LOG.warn("{}: {}", dataset, problem.english());
            renew(subject, problem);
        }
        written.add(subject);
    }

    /** Warns about something that goes on until someone acts. */
    public void renew(String subject, Message problem) throws IOException, InterruptedException {
        hdfs.replace(
                path(subject),
                Json.bytes(
                        Message.of("collect.obstacle").with("dataset", dataset).with("problem", problem)));
    }

    /** Takes a warning back. */
    public void end(String subject) throws IOException, InterruptedException {
        hdfs.delete(path(subject));
    }

    private String path(String subject) {
        return Layout.SOURCE_WARNINGS + "/" + dataset + "." + FileRef.idOf(dataset, subject) + ".json";
    }
}
