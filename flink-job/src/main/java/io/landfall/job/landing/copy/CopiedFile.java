package io.landfall.job.landing.copy;

import io.landfall.contract.internal.total.Days;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.reading.landed.Inspection;
import java.util.List;
import java.util.Optional;

/**
 * A claimed file whose bytes were read.
 *
 * @param claimed the version that was claimed
 * @param sha256 in hex; empty if it could not be read
 * @param md5 in hex, if its checksum file has one
 * @param inspection what it is made of, if that was found out on the way
 * @param failure why it can't be processed, if that is known already
 * @param companions what an earlier generation kept
 * @param sender whose it is, once that is known
 * @param period what a form that waits with a question is about, if that is known
 */
public record CopiedFile(
        ClaimedFile claimed,
        String sha256,
        Optional<String> md5,
        Optional<Inspection> inspection,
        Optional<Failure> failure,
        List<KeptCompanion> companions,
        Optional<String> sender,
        Optional<Days> period) {

    /** Without a period. */
    public CopiedFile(
            ClaimedFile claimed,
            String sha256,
            Optional<String> md5,
            Optional<Inspection> inspection,
            Optional<Failure> failure,
            List<KeptCompanion> companions,
            Optional<String> sender) {
        this(claimed, sha256, md5, inspection, failure, companions, sender, Optional.empty());
    }

    public static CopiedFile failed(ClaimedFile claimed, String sha256, Failure failure) {
        return new CopiedFile(
                claimed, sha256, Optional.empty(), Optional.empty(), Optional.of(failure), List.of(), Optional.empty());
    }

    /** One that could not be read. */
    static CopiedFile refused(ClaimedFile claimed, String reason, Message message) {
        return failed(claimed, "", new Failure("landing", reason, message));
    }

    public FileRef file() {
        return claimed.file();
    }

    public boolean isCopied() {
        return !sha256.isEmpty();
    }

    /** Whether its copy is what its checksum file says. */
    public boolean agrees(String checksum) {
        return checksum.equalsIgnoreCase("sha256:" + sha256)
                || md5.filter(hash -> checksum.equalsIgnoreCase("md5:" + hash)).isPresent();
    }

    /** Whether it can't be processed, whatever someone answers. */
    public boolean isRefused() {
        return failure.filter(known -> known.question().isEmpty()).isPresent();
    }

    public CopiedFile from(Optional<String> name) {
        return new CopiedFile(claimed, sha256, md5, inspection, failure, companions, name, period);
    }

    public CopiedFile about(Optional<Days> days) {
        return new CopiedFile(claimed, sha256, md5, inspection, failure, companions, sender, days);
    }

    public CopiedFile inspected(Inspection found) {
        return new CopiedFile(claimed, sha256, md5, Optional.of(found), Optional.empty(), companions, sender);
    }

    /** As it was before it was inspected. */
    public CopiedFile unread() {
        return new CopiedFile(claimed, sha256, md5, Optional.empty(), Optional.empty(), companions, sender);
    }

    CopiedFile failing(Failure why) {
        return new CopiedFile(claimed, sha256, md5, Optional.empty(), Optional.of(why), companions, sender);
    }
}
