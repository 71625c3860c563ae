package io.landfall.job.landing.copy;

import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.InboxReader.MountException;
import io.landfall.job.landing.copy.Inputs.Input;
import io.landfall.rows.hdfs.Hashes;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsOutput;
import io.landfall.rows.hdfs.LinkedFile;
import io.landfall.rows.inspection.Witness;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;

/** Copies one input to HDFS in one read: bytes, hashes, and whatever else looks at the bytes on their way. */
public final class CopyFile {
    private final Inputs inputs;
    private final Hdfs hdfs;

    public CopyFile(Inputs inputs, Hdfs hdfs) {
        this.inputs = inputs;
        this.hdfs = hdfs;
    }

    /** Makes a witness for each try. */
    public interface Witnesses<W extends Witness> {
        W begin();
    }

    /**
     * A whole copy, not yet under its name.
     *
     * @param temporary where it lies
     * @param sha256 in hex
     * @param md5 in hex, if it was asked for
     * @param witness what saw its bytes
     */
    public record Copy<W extends Witness>(String temporary, String sha256, Optional<String> md5, W witness) {}

    /**
     * Copies an input.
     *
     * @param md5 whether its MD5 is wanted as well
     * @return the copy, or empty if the file isn't the version that was asked for any more
     * @throws InaccessibleException if it is gone or can't be read
     * @throws IOException if HDFS fails
     */
    public <W extends Witness> Optional<Copy<W>> copy(Input input, boolean md5, String target, Witnesses<W> witnesses)
            throws IOException, InaccessibleException {
        return inputs.patiently(input, () -> once(inputs.onThisHost(input), md5, target, witnesses.begin()));
    }

    private <W extends Witness> Optional<Copy<W>> once(Input input, boolean withMd5, String target, W witness)
            throws IOException, InaccessibleException {
        MessageDigest sha256 = Hashes.digest("SHA-256");
        Optional<MessageDigest> md5 = withMd5 ? Optional.of(Hashes.digest("MD5")) : Optional.empty();
        List<MessageDigest> digests = md5.map(second -> List.of(sha256, second)).orElse(List.of(sha256));
        String temporary = hdfs.temporary(target);
        Optional<LinkedFile> link = inputs.link(input);
        boolean whole = false;
        try {
            long copied = 0;
            try (InputStream in = inputs.open(input);
                    HdfsOutput out = link.isPresent() ? hdfs.create(temporary, link.get()) : hdfs.create(temporary);
                    BlockHasher hasher = new BlockHasher(digests)) {
                while (copied <= input.bytes()) {
                    byte[] block = hasher.emptyBlock();
                    int length = read(in, block);
                    if (length == 0) {
                        break;
                    }
                    hasher.add(block, length);
                    out.write(block, 0, length);
                    copied += length;
                    witness.see(block, length);
                }
                hasher.finish();
                out.hsync();
            }
            whole = copied == input.bytes() && inputs.isUnchanged(input);
        } finally {
            if (!whole) {
                hdfs.delete(temporary);
            }
        }
        return whole
                ? Optional.of(new Copy<>(temporary, Hashes.hex(sha256), md5.map(Hashes::hex), witness))
                : Optional.empty();
    }

    static int read(InputStream in, byte[] block) throws MountException {
        try {
            return in.readNBytes(block, 0, block.length);
        } catch (IOException e) {
            throw new MountException(e);
        }
    }
}
