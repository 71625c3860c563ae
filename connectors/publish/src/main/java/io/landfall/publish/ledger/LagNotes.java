package io.landfall.publish.ledger;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leaves a note on HDFS while rows don't reach a target, for the status, the web page and the chat. */
public final class LagNotes implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LagNotes.class);
    private static final long PAUSE_MILLIS = 10_000;
    private static final String NOTE = "targets.json";

    /** Leaves room in an event for the names of all other datasets. */
    private static final int MAX_DETAILS_LENGTH = 1_200;

    private final WebHdfs hdfs;
    private final GapNotes gaps;
    private final Map<Message, TargetLoop> loops;
    private boolean mayHaveNotes = true;

    /** Watches the loops, by what people call their targets. */
    public LagNotes(WebHdfs hdfs, Map<Message, TargetLoop> loops) {
        this.hdfs = hdfs;
        this.gaps = new GapNotes(hdfs);
        this.loops = new LinkedHashMap<>(loops);
    }

    @Override
    public void run() {
        try {
            while (true) {
                update();
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            LOG.debug("ended");
        }
    }

    private void update() throws InterruptedException {
        List<Message> problems = new ArrayList<>();
        for (Map.Entry<Message, TargetLoop> each : loops.entrySet()) {
            TargetLoop loop = each.getValue();
            if (loop.isLate()) {
                problems.add(
                        loop.obstacle().isEmpty()
                                ? Message.of("publish.slow").with("target", each.getKey())
                                : Message.of("publish.waits")
                                        .with("target", each.getKey())
                                        .with("error", loop.obstacle()));
            } else if (!loop.wasComplete()) {
                return; // after a start, the last note holds until all targets were tried
            }
            problems.addAll(loop.problems());
        }
        try {
            gaps.update(loops.values().stream().map(TargetLoop::gaps).toList());
            if (problems.isEmpty() && !mayHaveNotes) {
                return;
            }
            mayHaveNotes = true;
            if (!problems.isEmpty()) {
                hdfs.replace(Layout.UNPUBLISHED + "/" + NOTE, Json.bytes(note(problems)));
            }
            for (WebHdfs.Entry note : hdfs.list(Layout.UNPUBLISHED)) {
                if (problems.isEmpty() || !note.name().equals(NOTE)) {
                    hdfs.delete(Layout.UNPUBLISHED + "/" + note.name());
                }
            }
            mayHaveNotes = !problems.isEmpty();
        } catch (IOException e) {
            LOG.debug("HDFS does not answer", e); // then others report that
        }
    }

    /** One line for each problem, as far as they fit; a last line names the datasets of the others. */
    static Message note(List<Message> problems) {
        List<Message> lines = new ArrayList<>();
        Set<String> others = new TreeSet<>();
        int length = 0;
        for (Message problem : problems) {
            length += problem.english().length();
            if (length > MAX_DETAILS_LENGTH && problem.values().get("dataset") instanceof String dataset) {
                others.add(dataset);
            } else {
                lines.add(problem);
            }
        }
        if (!others.isEmpty()) {
            lines.add(Message.of("publish.more-datasets").with("datasets", others));
        }
        return Message.of("publish.notes").with("notes", lines);
    }
}
