package io.landfall.job.landing.copy;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.layout.Layout;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.ArrivalNotice.SettlingFile;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.Inputs.Input;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.inspection.ScanInPassing;
import io.landfall.rows.inspection.Witness;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/**
 * Uses the settle time of a large file to make its {@link EarlyCopy}. Nothing depends on it: landing makes whatever copy it does not
 * find, and reports whatever is wrong with the file.
 */
public final class CopyEarly {

    /** A file that is being written changes again within this time. */
    private static final Duration QUIET = Duration.ofMillis(200);

    /** How long after the settle time a copy still waits for its landing. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** After a copy in vain, none is made for so many times as long. */
    private static final int REST = 10;

    private final JobSettings settings;
    private final Hdfs hdfs;
    private final InboxReader inbox;
    private final PinnedContracts contracts;
    private final Semaphore atOnce = new Semaphore(1);
    private volatile long restUntil = System.nanoTime();

    public CopyEarly(JobSettings settings, Hdfs hdfs) {
        this.settings = settings;
        this.hdfs = hdfs;
        this.inbox = new InboxReader(settings.inbox(), hdfs);
        this.contracts = new PinnedContracts(hdfs);
    }

    private record Seen(ScanInPassing scan, CRC32C crc) implements Witness {
        @Override
        public void see(byte[] block, int length) {
            scan.see(block, length);
            crc.update(block, 0, length);
        }
    }

    /** Copies the file if that is likely to pay. Returns when landing has taken the copy, or when it is removed again. */
    public void offer(SettlingFile file) throws IOException, InterruptedException {
        if (System.nanoTime() - restUntil < 0 || !atOnce.tryAcquire()) {
            return;
        }
        try {
            if (Duration.between(file.modified(), Instant.now()).compareTo(QUIET) < 0) {
                Thread.sleep(QUIET.toMillis());
            }
            Input input = new Input(file.dataset(), file.name(), file.bytes(), file.modified());
            Optional<EarlyCopy.Offer> offer = isLocalAndUnchanged(input)
                    ? EarlyCopy.offer(new EarlyCopy.Key(hdfs.root(), file.contract(), input))
                    : Optional.empty();
            if (offer.isPresent()) {
                fulfil(offer.get());
            }
        } finally {
            atOnce.release();
        }
    }

    private void fulfil(EarlyCopy.Offer offer) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        long deadline = begun + settings.settle().plus(GRACE).toNanos();
        long took = 0;
        Optional<EarlyCopy> copy = Optional.empty();
        try {
            copy = copy(offer.key());
            offer.copy().complete(copy);
            took = System.nanoTime() - begun;
            boolean isWanted = copy.isPresent();
            while (isWanted && !offer.taken().await(1, TimeUnit.SECONDS)) {
                isWanted = System.nanoTime() - deadline < 0
                        && isLocalAndUnchanged(offer.key().input());
            }
        } finally {
            offer.copy().complete(Optional.empty());
            if (offer.withdraw()) {
                restUntil = System.nanoTime() + REST * took;
                if (copy.isPresent()) {
                    hdfs.delete(copy.get().path());
                }
            }
        }
    }

    /** Landing reads the file once more, which costs little only on a local disk. */
    private boolean isLocalAndUnchanged(Input input) {
        try {
            Path file = inbox.path(input.dataset(), input.name());
            return inbox.isLocal(file) && inbox.isUnchanged(file, input.bytes(), input.modified());
        } catch (IOException | InaccessibleException e) {
            return false; // gone or unreadable; landing reports it if it settles so
        }
    }

    private Optional<EarlyCopy> copy(EarlyCopy.Key key) throws IOException {
        Input input = key.input();
        Map<String, String> answers = LastingAnswers.forSender(
                LastingAnswers.read(hdfs, input.dataset()).forFile(input.name()), Optional.empty());
        try {
            DatasetContract contract = contracts.of(input.dataset(), key.contract());
            Optional<CopyFile.Copy<Seen>> made = new CopyFile(inbox, hdfs)
                    .copy(
                            input,
                            false,
                            Layout.SETTLING + "/copy",
                            () -> new Seen(
                                    new ScanInPassing(contract, settings.rangeBytes(), input.bytes(), answers),
                                    new CRC32C()));
            if (made.isEmpty()) {
                return Optional.empty();
            }
            String path = Layout.SETTLING + "/" + Hdfs.name(made.get().temporary());
            Seen seen = made.get().witness();
            return Optional.of(
                    new EarlyCopy(path, made.get().sha256(), seen.crc().getValue(), answers, inspection(seen.scan())));
        } catch (InaccessibleException | InvalidContractException | FileNotFoundException e) {
            return Optional.empty(); // landing meets the same, and records it
        }
    }

    private static Optional<Inspection> inspection(ScanInPassing scan) {
        try {
            return scan.finish();
        } catch (UnreadableFileException e) {
            return Optional.empty(); // landing inspects the copy, and records why it is unreadable
        }
    }
}
