package io.landfall.job.landing.copy;

import io.landfall.contract.layout.FileRef;
import io.landfall.format.source.Original;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.inspection.InspectContent;
import io.landfall.rows.inspection.LayoutProof;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The files of a unit whose inspection still lacks its proof, and the content of all that were inspected. Safe for several threads. */
public final class OpenProofs {
    /** Each inspection makes its own proof. */
    public static final OpenProofs NONE = new OpenProofs(false);

    private final boolean postpones;
    private final Map<FileRef, Original> originals = new ConcurrentHashMap<>();
    private final Map<FileRef, LayoutProof> open = new ConcurrentHashMap<>();

    private OpenProofs(boolean postpones) {
        this.postpones = postpones;
    }

    /** For a caller that proves each file, or inspects it again. */
    public static OpenProofs postponed() {
        return new OpenProofs(true);
    }

    /** Room for the bytes of a file that will be proven. */
    KeptBytes room(ClaimedFile file) {
        return new KeptBytes(postpones ? file.bytes() : 0);
    }

    /** Takes the bytes of a complete copy. */
    void keep(FileRef file, KeptBytes bytes) {
        bytes.content().ifPresent(content -> originals.put(file, content));
    }

    /** The content of a file, if it is at hand. */
    public Optional<Original> kept(FileRef file) {
        return Optional.ofNullable(originals.get(file));
    }

    Inspection inspect(FileRef file, InspectContent content, Original original) throws IOException {
        if (!postpones) {
            return content.inspect(original);
        }
        originals.put(file, original);
        return content.postponing(proof -> open.put(file, proof)).inspect(original);
    }

    /** The content of a file that was inspected. */
    public Original original(FileRef file) {
        return Objects.requireNonNull(originals.get(file));
    }

    /** The proof that a file still needs. */
    public Optional<LayoutProof> of(FileRef file) {
        return Optional.ofNullable(open.get(file));
    }

    /** Records that a file is proven, or was inspected again. */
    public void close(FileRef file) {
        open.remove(file);
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }
}
