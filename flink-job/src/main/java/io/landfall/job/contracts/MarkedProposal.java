package io.landfall.job.contracts;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.sample.FileKind;
import io.landfall.job.arrival.ArrivalNotice.UnknownFile;
import io.landfall.job.config.JobContracts;
import io.landfall.job.landing.copy.MoveIntoFolder;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Proposes a contract for a file whose table is found only with a person's marks. */
public final class MarkedProposal {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final Path inbox;

    public MarkedProposal(JobContracts contracts, Hdfs hdfs, Path inbox) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.inbox = inbox;
    }

    /** What to draft from: the file's proposal, or else one that has only a name. Empty unless such a file waits in the inbox. */
    public Optional<ProposedContract> start(String path) throws IOException {
        Map<String, DatasetContract> inForce = contracts.latest().byDataset();
        if (!new MoveIntoFolder(inbox.toString()).has(path)) {
            return Optional.empty();
        }
        WaitingFiles files = new DeletedFolders(contracts, hdfs, inbox).waitingWith(path);
        boolean isInDataset = inForce.values().stream()
                .anyMatch(contract -> contract.folder().equals(files.folder()) && !contract.sharesFolder());
        if (isInDataset || !files.byName().containsKey(WaitingFiles.nameOf(path))) {
            return Optional.empty();
        }
        FolderProposals proposals = new FolderProposals(contracts, hdfs, inbox);
        String dataset =
                proposals.freeName(files.folder(), files.folder().isEmpty() ? FileKind.stem(path) : files.folder());
        TableSample noRows = new TableSample(List.of(), List.of(), 0);
        return Optional.of(proposals.stored().stream()
                .filter(proposed -> proposed.paths().contains(path))
                .findFirst()
                .orElse(new ProposedContract(
                        dataset, "", path, 0, 0, noRows, List.of(), List.of(), Map.of(), List.of())));
    }

    /** The events that move the files of a proposal to it from the dataset under which they were listed. */
    public List<StageEvent> announce(ProposedContract proposed, String listedUnder, Instant now) throws IOException {
        Set<String> paths = Set.copyOf(proposed.paths());
        Message reason = FolderProposals.waitFor(proposed, Optional.empty()).reason();
        Message moved = Message.of("marked.proposed").with("dataset", proposed.dataset());
        List<StageEvent> events = new ArrayList<>();
        for (WaitingFiles.File each : new DeletedFolders(contracts, hdfs, inbox)
                .waitingWith(proposed.source())
                .byName()
                .values()) {
            if (paths.contains(each.path()) && !listedUnder.equals(proposed.dataset())) {
                UnknownFile file = new UnknownFile(each.path(), each.bytes(), each.modified(), now);
                events.add(UnknownFiles.waiting(file, listedUnder, moved));
                events.add(UnknownFiles.waiting(file, proposed.dataset(), reason));
            }
        }
        return events;
    }
}
