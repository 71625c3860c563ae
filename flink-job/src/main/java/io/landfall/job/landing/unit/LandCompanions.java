package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Sha256;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.ArrivalNotice.CompanionFile;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.copy.CopyFile;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.Inputs;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.CompanionParameters;
import io.landfall.rows.inspection.Witness;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the files that came with a file beside its raw copy, and reads their parameters. */
final class LandCompanions {
    /** A longer companion is not kept. */
    static final long MAX_BYTES = 1L << 30;

    private final CopyFile copies;
    private final Hdfs hdfs;

    LandCompanions(CopyFile copies, Hdfs hdfs) {
        this.copies = copies;
        this.hdfs = hdfs;
    }

    /**
     * What was kept.
     *
     * @param companions in the contract's order
     * @param parameters by {@code <companion>.<key>}
     */
    record Kept(List<KeptCompanion> companions, Map<String, String> parameters) {}

    /**
     * Copies the companions that lie beside the file in the inbox.
     *
     * @throws UnreadableFileException if one changed meanwhile
     * @throws InaccessibleException if one is gone or can't be read
     */
    List<KeptCompanion> fromInbox(ClaimedFile claimed, String rawPath) throws IOException, InaccessibleException {
        List<KeptCompanion> kept = new ArrayList<>();
        for (CompanionFile file : claimed.companions()) {
            String target = path(rawPath, file.companion());
            if (file.bytes() > MAX_BYTES) {
                throw new UnreadableFileException(
                        "companion",
                        Message.of("companion.too-long-to-keep")
                                .with("file", file.name())
                                .with("gigabytes", MAX_BYTES >> 30));
            }
            Optional<CopyFile.Copy<Witness>> copy = copies.copy(
                    new Inputs.Input(claimed.file().dataset(), file.name(), file.bytes(), file.modified()),
                    false,
                    target,
                    () -> Witness.NONE);
            if (copy.isEmpty()) {
                throw new UnreadableFileException(
                        "changed", Message.of("companion.changed").with("file", file.name()));
            }
            hdfs.publish(copy.get().temporary(), target);
            kept.add(new KeptCompanion(
                    file.companion(),
                    file.name(),
                    target,
                    file.bytes(),
                    file.modified(),
                    copy.get().sha256()));
        }
        return kept;
    }

    /** A companion that stands in the file itself, which is a zip. */
    KeptCompanion fromEntry(String rawPath, Companion companion, String entryName, byte[] content, Instant modified)
            throws IOException {
        String target = path(rawPath, companion.name());
        hdfs.write(target, content);
        return new KeptCompanion(companion.name(), entryName, target, content.length, modified, Sha256.hex(content));
    }

    /**
     * Reads the parameters of companions that are kept.
     *
     * @throws UnreadableFileException if a required one is missing, or one breaks its conditions
     */
    Kept complete(List<KeptCompanion> kept, DatasetContract contract, String charsetOfFile) throws IOException {
        CompanionParameters parameters = new CompanionParameters();
        kept.forEach(each -> parameters.add(each.name(), each.fileName(), () -> hdfs.open(each.path())));
        return new Kept(List.copyOf(kept), parameters.read(contract.arrival().companions(), charsetOfFile));
    }

    private static String path(String rawPath, String companion) {
        return rawPath + "/companion-" + companion;
    }
}
