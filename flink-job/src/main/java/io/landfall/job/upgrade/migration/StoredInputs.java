package io.landfall.job.upgrade.migration;

import io.landfall.contract.event.StageEvent;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Sha256;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.Inputs;
import io.landfall.job.landing.unit.LandUnit;
import io.landfall.job.upgrade.MigratedUnits;
import io.landfall.rows.hdfs.ChecksumException;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsOutput;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Inputs that an earlier release copied to HDFS. A copy is used only if it still has its SHA-256. */
public final class StoredInputs implements Inputs {
    private final Hdfs hdfs;
    private final Map<String, Copy> byName;

    /** Where the bytes of a file or companion are, and their SHA-256 in hex. */
    public record Copy(RawCopy raw, String sha256) {}

    /** Takes the copies of one unit by the names that they had in the inbox. */
    public StoredInputs(Hdfs hdfs, Map<String, Copy> byName) {
        this.hdfs = hdfs;
        this.byName = Map.copyOf(byName);
    }

    /** Lands a claimed unit from these copies; see {@link LandUnit#land}. */
    public List<StageEvent> land(Claim claim, JobSettings settings) throws IOException {
        MigratedUnits.mark(hdfs, claim.unit());
        return new LandUnit(settings, hdfs, Clock.systemUTC(), this).land(claim);
    }

    /** Copies an input to a path without processing it. Returns false if there is no intact copy. */
    public boolean copyTo(String path, String name, long bytes) throws IOException {
        Copy copy = byName.get(name);
        if (copy == null || !isIntact(copy, bytes)) {
            return false;
        }
        String temporary = hdfs.temporary(path);
        try (InputStream in = hdfs.open(copy.raw(), bytes);
                HdfsOutput out = hdfs.create(temporary)) {
            in.transferTo(out);
            out.hsync();
        }
        hdfs.publish(temporary, path);
        return true;
    }

    @Override
    public InputStream open(Input input) throws IOException, InaccessibleException {
        Copy copy = byName.get(input.name());
        if (copy == null || !isIntact(copy, input.bytes())) {
            throw new InaccessibleException(
                    "damaged-on-hdfs", Message.of("migration.copy-lost").with("name", input.name()));
        }
        return hdfs.open(copy.raw(), input.bytes());
    }

    private boolean isIntact(Copy copy, long bytes) throws IOException {
        try {
            return Sha256.hexOf(hdfs.open(copy.raw(), bytes)).equals(copy.sha256());
        } catch (FileNotFoundException | EOFException | ChecksumException e) {
            return false;
        }
    }

    @Override
    public boolean isUnchanged(Input input) {
        return true;
    }

    @Override
    public <T> T patiently(Input input, Callable<T> work) throws IOException, InaccessibleException {
        try {
            return work.call();
        } catch (IOException | RuntimeException | InaccessibleException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
