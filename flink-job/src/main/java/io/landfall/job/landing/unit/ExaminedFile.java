package io.landfall.job.landing.unit;

import io.landfall.contract.internal.total.WaitingPeriod;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A copied file of which it is known whether its rows can be read.
 *
 * @param inspection what it is made of; empty if it does not go on
 * @param failure why it is refused or waits
 * @param companions what came with it, and the values in that
 */
record ExaminedFile(
        CopiedFile copied, Optional<Inspection> inspection, Optional<Failure> failure, LandCompanions.Kept companions) {

    /** One that does not go on. Companions that are kept stay, since a later generation needs them. */
    static ExaminedFile stopped(CopiedFile copied, Optional<Failure> failure, List<KeptCompanion> kept) {
        return new ExaminedFile(
                copied,
                Optional.empty(),
                failure,
                new LandCompanions.Kept(
                        kept.isEmpty() ? copied.claimed().companionsSeen() : kept,
                        copied.period().map(WaitingPeriod::parameters).orElse(Map.of())));
    }

    /**
     * As the manifest has it.
     *
     * @param holder the file that it repeats
     */
    LandedFile landed(Optional<RawCopy> raw, Optional<FileRef> holder) {
        List<Message> repeats = holder.stream()
                .map(other -> Message.of("note.same-content").with("file", other.name()))
                .toList();
        Inspection found = inspection
                .filter(any -> holder.isEmpty())
                .orElseGet(() -> new Inspection(
                        "", List.of(), List.of(), List.of(), repeats, List.of(), Optional.empty(), Map.of()));
        ClaimedFile claimed = copied.claimed();
        return new LandedFile(
                        claimed.file(),
                        claimed.bytes(),
                        claimed.modified(),
                        claimed.arrivedAt(),
                        copied.sha256(),
                        raw,
                        failure,
                        holder.map(FileRef::key),
                        found.charset(),
                        found.header(),
                        found.entries(),
                        found.ranges(),
                        found.notes(),
                        companions.companions(),
                        companions.parameters())
                .withLayoutOf(found)
                .withSender(copied.sender());
    }
}
