package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.ArrivalRules.Checksum;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.HashedOriginal;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.copy.CopyFiles;
import io.landfall.job.landing.copy.FindSender;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.OpenProofs;
import io.landfall.reading.date.Arrival;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.InspectContent;
import io.landfall.rows.key.SharedKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Decides whether a copied file goes on, waits for an answer, or is refused, and keeps its companions. */
final class ExamineFile {
    private static final String STAGE = "landing";

    private final Hdfs hdfs;
    private final LandCompanions companions;
    private final EarlierReading earlier;
    private final ClaimedNeighbours claimed;
    private final long rangeBytes;

    ExamineFile(Hdfs hdfs, CopyFiles copies, LandCompanions companions, long rangeBytes) {
        this.claimed = new ClaimedNeighbours(hdfs, copies);
        this.hdfs = hdfs;
        this.earlier = new EarlierReading(hdfs);
        this.companions = companions;
        this.rangeBytes = rangeBytes;
    }

    Neighbours neighbours(Claim claim, DatasetContract contract, List<CopiedFile> files) {
        return new Neighbours(hdfs, claimed, claim, contract, files);
    }

    /**
     * Examines a file of a claim.
     *
     * @param raw its copy, unless it was inspected in memory
     * @throws IOException if HDFS fails
     */
    ExaminedFile examine(
            Claim claim,
            DatasetContract contract,
            CopiedFile file,
            Optional<RawCopy> raw,
            OpenProofs proofs,
            Neighbours neighbours)
            throws IOException {
        CopiedFile copied = file;
        List<KeptCompanion> came = new ArrayList<>(copied.companions());
        if (copied.isRefused()) {
            return ExaminedFile.stopped(copied, copied.failure(), came);
        }
        String folder = Layout.raw(claim.unit(), claim.date());
        Failure failure;
        try {
            // Both come before any question: the generation that an answer starts does not see the inbox.
            if (claim.reprocess().isEmpty()) {
                checkChecksum(copied, contract);
            }
            came.addAll(companions.fromInbox(copied.claimed(), folder));
            if (raw.isPresent()) {
                copied = inspect(claim, contract, copied, raw.get(), proofs);
            }
            if (copied.failure().isPresent()) {
                return ExaminedFile.stopped(copied, copied.failure(), came);
            }
            Map<String, String> answers =
                    new FindSender(hdfs, claim, contract, rangeBytes).answers(copied, copied.sender());
            Arrival arrival = neighbours.of(copied);
            Inspection found = copied.inspection().orElseThrow();
            if (!claim.keepsLayout()) {
                try {
                    found = neighbours.senders.checked(arrival, found, answers);
                } catch (UnreadableFileException e) {
                    return ExaminedFile.stopped(
                            copied.about(FileDates.ofWaitingForm(contract, arrival.path(), found)),
                            Optional.of(e.failure(STAGE)),
                            came);
                }
            }
            Inspection inspection =
                    FileDates.pinned(contract, arrival, found, answers).pinning(answers, CodeQuestion::hasId);
            checkRows(inspection, contract);
            for (Inspection.EntryCompanion inside : inspection.companions()) {
                came.removeIf(
                        companion -> companion.name().equals(inside.companion().name()));
                came.add(companions.fromEntry(
                        folder,
                        inside.companion(),
                        inside.entryName(),
                        inside.content(),
                        copied.claimed().modified()));
            }
            LandCompanions.Kept kept = companions.complete(came, contract, inspection.charset());
            ExaminedFile examined = new ExaminedFile(
                    copied,
                    Optional.of(inspection),
                    Optional.empty(),
                    new CompleteParameters(claim, contract).of(copied.file(), inspection, kept));
            return raw.isEmpty() || claim.keepsLayout()
                    ? examined
                    : earlier.carryCorrections(claim, contract, examined, raw.get());
        } catch (UnreadableFileException e) {
            failure = e.failure(STAGE);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (InaccessibleException e) {
            failure = new Failure(STAGE, e.reason(), e.coded());
        } catch (InvalidContractException e) {
            failure = LostFile.failure(STAGE, e); // the one that corrections were made under
        } catch (IOException e) {
            if (claim.reprocess().isEmpty()) {
                throw e;
            }
            failure = LostFile.ofReprocess(raw.orElseThrow(), e);
        }
        return ExaminedFile.stopped(copied, Optional.of(failure), came);
    }

    /** A generation that keeps its layout also keeps its sender, unless its claim names another one or, by an empty name, none. */
    private CopiedFile inspect(Claim claim, DatasetContract contract, CopiedFile file, RawCopy raw, OpenProofs proofs)
            throws IOException {
        Original original = new HashedOriginal(
                proofs.kept(file.file())
                        .orElseGet(() -> hdfs.original(raw, file.claimed().bytes())),
                file.sha256(),
                claim.reprocess().isEmpty());
        if (!claim.keepsLayout()) {
            return new FindSender(hdfs, claim, contract, rangeBytes, proofs).read(file, original);
        }
        Map<String, String> answers = claim.answersFor(file.claimed());
        return file.inspected(earlier.again(claim, new InspectContent(contract, rangeBytes, answers), original))
                .from(Optional.ofNullable(answers.get(Senders.QUESTION))
                        .or(file::sender)
                        .filter(name -> !name.isEmpty()));
    }

    private static void checkRows(Inspection inspection, DatasetContract contract) throws UnreadableFileException {
        long rows = inspection.ranges().stream().mapToLong(RecordRange::rows).sum();
        if (!contract.fileRules().keys().isEmpty()) {
            SharedKeys.checkRows(rows, SharedKeys.MAX_ROWS);
        }
    }

    private static void checkChecksum(CopiedFile copied, DatasetContract contract) throws UnreadableFileException {
        Optional<String> checksum = copied.claimed().checksum();
        if (checksum.isPresent() && !copied.agrees(checksum.get())) {
            throw new UnreadableFileException(
                    "checksum",
                    Message.of("file.checksum").with("expected", checksum.get()).with("sha256", copied.sha256()));
        }
        Checksum wanted = contract.arrival().checksum();
        if (wanted != Checksum.OPTIONAL && checksum.isEmpty()) {
            throw new UnreadableFileException(
                    "no-checksum",
                    Message.of("file.no-checksum")
                            .with("file", copied.file().name())
                            .with("kind", wanted.name().toLowerCase(Locale.ROOT)));
        }
    }
}
