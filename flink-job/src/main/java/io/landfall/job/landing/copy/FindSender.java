package io.landfall.job.landing.copy;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.sender.Senders;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.landing.Claim;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.date.NamedPeriod;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Surroundings;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.InspectContent;
import io.landfall.rows.inspection.SenderInRows;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds out whose a file is, and reads it with the answers that are remembered for that sender. */
public final class FindSender {

    private final Claim claim;
    private final DatasetContract contract;
    private final long rangeBytes;
    private final StoredValues stored;
    private final OpenProofs proofs;

    /** For the files of a claim. */
    public FindSender(Hdfs hdfs, Claim claim, DatasetContract contract, long rangeBytes) {
        this(hdfs, claim, contract, rangeBytes, OpenProofs.NONE);
    }

    /** The same, but proofs may be left open. */
    public FindSender(Hdfs hdfs, Claim claim, DatasetContract contract, long rangeBytes, OpenProofs proofs) {
        this.proofs = proofs;
        this.stored = new StoredValues(hdfs, contract);
        this.claim = claim;
        this.contract = contract;
        this.rangeBytes = rangeBytes;
    }

    /** The file with its sender, and with its inspection or failure. What it has of these was found without a sender's answers. */
    public CopiedFile read(CopiedFile file, Original original) throws IOException {
        Senders senders = contract.senders();
        Map<String, String> common = claim.answersFor(file.claimed());
        Optional<String> sender = Optional.ofNullable(common.get(Senders.QUESTION))
                .map(senders::nameOf)
                .filter(senders.names()::contains)
                .or(() -> senders.ofPath(file.file().name()));
        CopiedFile read = file;
        if (sender.isEmpty() && senders.haveMarks()) {
            read = isRead(file) ? file : inspect(file, original, common);
            if (read.inspection().isPresent()) {
                sender = SenderInRows.find(contract, original, read.inspection().get());
            } else if (!read.isRefused()) {
                sender = SenderInRows.assumed(contract, original, common);
            }
        }
        Map<String, String> answers = answers(file, sender);
        return (isRead(read) && answers.equals(common) ? read : inspect(file, original, answers)).from(sender);
    }

    /** All answers that a file of a sender is read with. */
    public Map<String, String> answers(CopiedFile file, Optional<String> sender) {
        Map<String, String> all =
                new HashMap<>(LastingAnswers.forSender(file.claimed().lastingAnswers(), sender, contract.senders()));
        all.putAll(claim.ownAnswers());
        return all;
    }

    private static boolean isRead(CopiedFile file) {
        return file.inspection().isPresent() || file.failure().isPresent();
    }

    private CopiedFile inspect(CopiedFile file, Original original, Map<String, String> answers) throws IOException {
        try {
            Set<String> lasting = new HashSet<>(answers.keySet());
            lasting.removeAll(claim.ownAnswers().keySet());
            Surroundings around = new Surroundings(
                    NamedPeriod.containing(contract, file.file().name()), stored, lasting);
            return file.inspected(
                    proofs.inspect(file.file(), new InspectContent(contract, rangeBytes, answers, around), original));
        } catch (UnreadableFileException e) {
            CopiedFile failing = file.failing(e.failure("landing"));
            return failing.isRefused() ? failing : failing.about(assumedPeriod(file, original, answers));
        }
    }

    /** Of a form that waits with a question, as the likeliest answers would read it. */
    private Optional<Days> assumedPeriod(CopiedFile file, Original original, Map<String, String> answers)
            throws IOException {
        if (contract.overview().summaries().form().isEmpty()) {
            return Optional.empty();
        }
        try {
            return FileDates.ofWaitingForm(
                    contract,
                    file.file().name(),
                    new InspectContent(contract, Long.MAX_VALUE, answers).inspect(original, Decisions.Asker.ASSUME));
        } catch (UnreadableFileException e) {
            return Optional.empty(); // these answers refuse it
        }
    }
}
