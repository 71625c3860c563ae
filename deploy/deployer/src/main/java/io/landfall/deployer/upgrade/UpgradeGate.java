package io.landfall.deployer.upgrade;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.internal.upgrade.notes.UpgradeNotes;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.LegacyLayout;
import io.landfall.contract.message.Message;
import io.landfall.deployer.probe.ProbeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes the upgrade to 1.2: writes {@link Upgrade#marker} when the job and all services can follow histories, and the job
 * has proved that it works. From then on it refuses the releases that can't.
 */
public final class UpgradeGate {
    /** The one reason that does not pass by itself. */
    public static final String OLD_JOB = "the job is of an earlier release; ./landfall redeploy replaces it";

    private static final Logger LOG = LoggerFactory.getLogger(UpgradeGate.class);
    private static final String REASON = UpgradeNotes.FOLDER + "/reason.txt";

    private final WebHdfs hdfs;
    private final Releases releases;
    private final Proof proof;
    private final List<String> services;
    private boolean finished;
    private String written = "";

    /** Looks into the jars of releases. */
    @FunctionalInterface
    public interface Releases {
        boolean keepsHistory(String release) throws IOException, InterruptedException;
    }

    /** Whether the running job has completed a checkpoint. */
    @FunctionalInterface
    public interface Proof {
        boolean hasCheckpoint() throws IOException, InterruptedException;
    }

    /** Waits for the services with these names. */
    public UpgradeGate(WebHdfs hdfs, Releases releases, Proof proof, List<String> services) {
        this.hdfs = hdfs;
        this.releases = releases;
        this.proof = proof;
        this.services = List.copyOf(services);
    }

    /** Why the upgrade is unfinished, for the admin; empty if it is finished, or if no release has run here yet. */
    public static Optional<String> unfinished(WebHdfs hdfs) throws IOException, InterruptedException {
        if (Upgrade.isFinished(new WebHdfsFiles(hdfs)) || isNew(hdfs)) {
            return Optional.empty();
        }
        return Optional.of(hdfs.find(REASON).orElse("no deployer of the new release has checked it yet"));
    }

    /** Then the job writes the marker itself. */
    private static boolean isNew(WebHdfs hdfs) throws IOException, InterruptedException {
        return hdfs.list(Layout.LEDGER).isEmpty()
                && hdfs.list(Layout.RAW).isEmpty()
                && hdfs.list(LegacyLayout.ARCHIVE).isEmpty();
    }

    public boolean isFinished() throws IOException {
        finished = finished || Upgrade.isFinished(new WebHdfsFiles(hdfs));
        return finished;
    }

    /** Why a release must not run; empty unless it would misread what is stored. */
    public Optional<Message> refusal(String release) throws IOException, InterruptedException {
        return isFinished() && !releases.keepsHistory(release)
                ? Optional.of(Message.of("deploy.before-history").with("release", release))
                : Optional.empty();
    }

    /** Queues the probe file for a job that starts without a command; no job must run. */
    public void beforeStart() throws IOException, InterruptedException {
        if (!isFinished() && !isNew(hdfs)) {
            hdfs.delete(REASON);
            written = "";
            new ProbeFile(hdfs).queue();
        }
    }

    /** Finishes the upgrade if it can. No deployment must be under way. */
    public void advance(String release, Instant now) throws IOException, InterruptedException {
        if (isFinished()) {
            return;
        }
        Optional<String> reason = reason(release, now);
        if (reason.isEmpty()) {
            hdfs.writeNew(Upgrade.marker(), release.getBytes(StandardCharsets.UTF_8));
            hdfs.delete(REASON);
            LOG.info("the upgrade is finished; releases before 1.2 are refused from now on");
        } else if (!reason.get().equals(written)) {
            hdfs.replace(REASON, reason.get().getBytes(StandardCharsets.UTF_8));
            written = reason.get();
            LOG.info("the upgrade is unfinished: {}", written);
        }
    }

    private boolean lacksHistory(String dataset) throws IOException, InterruptedException {
        return !dataset.equals(Layout.PROBE)
                && !dataset.equals(Layout.NO_DATASET)
                && hdfs.modified(HistoryLayout.change(dataset, 1)).isEmpty()
                && Stream.concat(
                                hdfs.list(Layout.ledger(dataset)).stream(),
                                hdfs.list(Layout.ledgerOfMany(dataset)).stream())
                        .anyMatch(file -> file.name().endsWith(".jsonl"));
    }

    private Optional<String> reason(String release, Instant now) throws IOException, InterruptedException {
        if (!releases.keepsHistory(release)) {
            return Optional.of(OLD_JOB);
        }
        List<String> missing = new ArrayList<>(services);
        hdfs.list(UpgradeNotes.FOLDER).stream()
                .filter(note -> note.modified().plus(UpgradeNotes.VALID).isAfter(now))
                .forEach(note -> missing.remove(note.name()));
        if (!missing.isEmpty()) {
            return Optional.of("these services don't run the new release: " + String.join(", ", missing));
        }
        if (!(new ProbeFile(hdfs).look() instanceof ProbeFile.Outcome.Right)) {
            return Optional.of(
                    "the job has not passed the probe file yet; if that lasts, ./landfall redeploy shows why");
        }
        for (WebHdfs.Entry folder : hdfs.list(Layout.LEDGER)) {
            if (lacksHistory(folder.name())) {
                return Optional.of(
                        "the job has not taken over " + folder.name() + " yet; if that lasts, its log says why");
            }
        }
        return proof.hasCheckpoint() ? Optional.empty() : Optional.of("the job has not completed a checkpoint yet");
    }
}
