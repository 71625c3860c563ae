package io.landfall.job.landing.copy;

import io.landfall.contract.ledger.RawCopy;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.Inputs.Input;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.Witness;
import java.io.IOException;
import java.util.Optional;

/** Keeps the untouched copy of a small file that is no data. */
public final class KeepInput {
    private final CopyFile copy;
    private final Hdfs hdfs;

    public KeepInput(JobSettings settings, Hdfs hdfs) {
        this.copy = new CopyFile(new InboxReader(settings.inbox(), hdfs), hdfs);
        this.hdfs = hdfs;
    }

    /**
     * Copies a file and returns its content. After a failure, an earlier copy counts.
     *
     * @throws UnreadableFileException if it is gone, changed, or can't be read
     */
    public byte[] keep(ClaimedFile file, RawCopy place) throws IOException {
        Optional<byte[]> before = hdfs.read(place.path());
        if (before.isPresent()) {
            return before.get();
        }
        Input input = new Input(file.file().dataset(), file.file().name(), file.bytes(), file.modified());
        try {
            CopyFile.Copy<Witness> made = copy.copy(input, false, place.path(), () -> Witness.NONE)
                    .orElseThrow(() -> new UnreadableFileException("changed", CopyFiles.CHANGED));
            hdfs.publish(made.temporary(), place.path());
        } catch (InaccessibleException e) {
            throw new UnreadableFileException(e.reason(), e.coded());
        }
        return hdfs.readExisting(place.path());
    }
}
