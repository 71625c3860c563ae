package io.landfall.job.contracts;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.ArrivalState;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.value.CleanNames;
import io.landfall.job.arrival.ArrivalNotice.UnknownFile;
import io.landfall.job.arrival.FolderRules;
import io.landfall.job.config.JobContracts;
import io.landfall.job.contracts.FolderProposals.Drafted;
import io.landfall.job.contracts.FolderProposals.Wait;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.copy.MoveIntoFolder;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out what a file that no contract claims waits for: another name, another folder, or a contract, which is
 * proposed then.
 */
final class UnknownFiles {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownFiles.class);

    private static final Pattern YAML = Pattern.compile("(?i)\\.ya?ml$");

    /** While files keep arriving, drafting rests as long as it worked, so that more of them share the next draft. */
    private static final Duration MAX_REST = Duration.ofSeconds(10);

    private static final int MAX_REMEMBERED = 20_000;

    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final Path inbox;
    private final FolderProposals proposals;
    private final DeletedFolders deleted;

    /** The last draft that saw each file as it is, by the contracts that were in force. */
    private final Map<WaitingFiles.File, Drafted> drafted = new HashMap<>();

    private int draftedUnder;
    private long restUntil = System.nanoTime();

    UnknownFiles(JobContracts contracts, Hdfs hdfs, Path inbox) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.inbox = inbox;
        this.deleted = new DeletedFolders(contracts, hdfs, inbox);
        this.proposals = new FolderProposals(contracts, hdfs, inbox);
    }

    /** Says what the file waits for; nothing if a dataset takes it now, or if it describes or accompanies other files. */
    Optional<StageEvent> examine(UnknownFile file) throws IOException {
        // A new contract makes the watch report the file once more, and only once.
        Map<String, DatasetContract> inForce = contracts.latest().byDataset();
        int slash = file.name().indexOf('/');
        String folder = slash < 0 ? "" : file.name().substring(0, slash);
        List<DatasetContract> near = inForce.values().stream()
                .filter(contract -> contract.folder().equals(folder))
                .toList();
        if (near.stream().allMatch(DatasetContract::sharesFolder)) {
            if (!deleted.leftOver(List.of(file.name())).isEmpty()) {
                return Optional.empty();
            }
            for (DatasetContract gone : deleted.reserving(file.name())) {
                if (!gone.sharesFolder() || FolderRules.claims(gone).test(WaitingFiles.nameOf(file.name()))) {
                    return Optional.of(waiting(
                            file, Layout.NO_DATASET, Message.of("deletion.wait").with("dataset", gone.title())));
                }
            }
        }
        if (!near.isEmpty()) {
            return inFolderOf(near, file);
        }
        String dataset = CleanNames.dataset(slash < 0 ? FileKind.stem(file.name()) : folder);
        List<String> suggested = withName(inForce, name -> FileKind.resembles(file.name(), name));
        if (isForNewDataset(file)) {
            return proposeAsked(file, suggested.isEmpty() && !inForce.containsKey(dataset));
        }
        List<String> owners = owners(file, inForce);
        if (owners.size() == 1) {
            return move(file, dataset, owners.get(0));
        }
        if (suggested.size() == 1 && folder.isEmpty() && !hdfs.exists(Layout.draft(dataset))) {
            return waitingForFolder(file, suggested.get(0));
        }
        if (inForce.containsKey(dataset)
                && (folder.isEmpty() || contracts.folderOf(dataset).equals(dataset))) {
            boolean isMoved =
                    hdfs.exists(Layout.draft(dataset)) || !Files.exists(FileNameCodec.path(inbox, file.name()));
            return isMoved ? Optional.empty() : waitingForFolder(file, dataset);
        }
        if (!folder.isEmpty() && YAML.matcher(file.name()).find()) {
            // No table. If the contract that comes does not name it as a companion, it is reported then.
            LOG.info("{} may be a companion; it waits until its folder has a contract", file.name());
            return Optional.empty();
        }
        return propose(file, Layout.NO_DATASET, false);
    }

    private Optional<StageEvent> inFolderOf(List<DatasetContract> datasets, UnknownFile file) throws IOException {
        String name = WaitingFiles.nameOf(file.name());
        DatasetContract first = datasets.get(0);
        if (datasets.stream().anyMatch(contract -> FolderRules.claims(contract).test(name))) {
            return Optional.empty(); // it was reported before the contract came
        }
        if (datasets.stream().anyMatch(DatasetContract::sharesFolder) && !FileKind.isDocument(name)) {
            return propose(file, first.dataset(), true);
        }
        return Optional.of(waiting(
                file,
                first.dataset(),
                Message.of("wait.name")
                        .with("patterns", first.arrival().include())
                        .with("folder", first.dataset())
                        .with("file", name)));
    }

    private Optional<StageEvent> waitingForFolder(UnknownFile file, String dataset) throws IOException {
        String folder = contracts.folderOf(dataset);
        return Optional.of(waiting(
                file,
                Layout.NO_DATASET,
                folder.equals(dataset)
                        ? Message.of("wait.folder").with("dataset", dataset)
                        : Message.of("wait.named-folder")
                                .with("dataset", dataset)
                                .with("folder", folder)));
    }

    /** A contract without a series also takes the names that it took in release 1.1. */
    private static List<String> owners(UnknownFile file, Map<String, DatasetContract> inForce) {
        List<String> exact = withName(inForce, FileKind.family(file.name())::equalsIgnoreCase);
        List<String> older = withName(inForce, FileKind.firstWords(file.name())::equalsIgnoreCase);
        boolean isOlder = exact.size() != 1
                && older.size() == 1
                && inForce.values().stream()
                        .anyMatch(contract -> older.contains(contract.dataset())
                                && contract.series().isEmpty());
        return isOlder ? older : exact;
    }

    private static List<String> withName(Map<String, DatasetContract> inForce, Predicate<String> fits) {
        return inForce.values().stream()
                .filter(contract -> contract.reading().inboxNames().stream().anyMatch(fits))
                .map(DatasetContract::dataset)
                .toList();
    }

    private boolean isForNewDataset(UnknownFile file) {
        return Files.exists(inbox.resolve(InboxNames.newMarker(file.name().split("/", 2)[0])));
    }

    /** Proposes a dataset under a free name, whatever the file resembles. */
    private Optional<StageEvent> proposeAsked(UnknownFile file, boolean hasNewName) throws IOException {
        Optional<StageEvent> event = propose(file, Layout.NO_DATASET, true);
        if (hasNewName) {
            // No older dataset has its name, so it may follow files that came with it into their new one.
            try {
                Files.deleteIfExists(inbox.resolve(InboxNames.newMarker(file.name())));
            } catch (IOException e) {
                LOG.warn("can't remove the marker of {}; it keeps a proposal of its own", file.name(), e);
            }
        }
        return event;
    }

    /** Moves a file into the dataset that takes such names, and discards what was proposed from it. If that fails, it waits. */
    private Optional<StageEvent> move(UnknownFile file, String proposal, String dataset) throws IOException {
        MoveIntoFolder folders = new MoveIntoFolder(inbox.toString());
        String folder = contracts.folderOf(dataset);
        try {
            folders.move(folder, List.of(file.name()), hdfs);
        } catch (IOException e) {
            LOG.warn("can't move {} into {}", file.name(), dataset, e);
        }
        if (folders.has(file.name())) {
            return waitingForFolder(file, dataset);
        }
        if (LostFile.read(hdfs, Layout.draft(proposal), ProposedContract.class)
                .filter(draft -> draft.source().equals(file.name()))
                .isPresent()) {
            hdfs.delete(Layout.draft(proposal));
        }
        return Optional.empty();
    }

    /** The event is about {@code dataset} unless the file has a proposal. */
    private Optional<StageEvent> propose(UnknownFile file, String dataset, boolean isWanted) throws IOException {
        Drafted found = drafted(file, isWanted);
        Optional<Wait> wait = file.bytes() > WaitingFiles.MAX_BYTES
                ? found.main().or(() -> Optional.of(Wait.of(Message.of("wait.too-long-to-propose"))))
                : Optional.ofNullable(found.waits().get(file.name()));
        return wait.map(each -> waiting(file, each.proposal().isEmpty() ? dataset : each.proposal(), each.reason()));
    }

    /** A draft reads all files that are there, so those that are reported after it need no other. */
    private Drafted drafted(UnknownFile file, boolean isWanted) throws IOException {
        int number = contracts.now().number();
        if (number != draftedUnder || drafted.size() > MAX_REMEMBERED) {
            drafted.clear();
            draftedUnder = number;
        }
        Drafted known = drafted.get(new WaitingFiles.File(file.name(), file.bytes(), file.modified()));
        if (known != null
                && known.main().isPresent()
                && hdfs.exists(Layout.draft(known.main().get().proposal()))) {
            return known;
        }
        if (known != null && known.main().isEmpty() && !isWanted) {
            return known;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(restUntil - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the job is stopping");
        }
        long begun = System.nanoTime();
        Drafted found = proposals.draft(file.name(), isWanted, file.seenAt());
        found.files().byName().values().forEach(each -> drafted.put(each, found));
        long ended = System.nanoTime();
        restUntil = found.files().byName().size() > 1 ? ended + Math.min(ended - begun, MAX_REST.toNanos()) : ended;
        return found;
    }

    /** The event has the file's later name in its dataset, so that all it waits for and goes through is about one file. */
    static StageEvent waiting(UnknownFile file, String dataset, Message reason) {
        String name = dataset.equals(Layout.NO_DATASET)
                ? file.name()
                : file.name().substring(file.name().indexOf('/') + 1);
        FileRef ref = new FileRef(dataset, FileRef.idOf(dataset, name), 1, name);
        LOG.info("{} waits for {}", file.name(), reason);
        return StageEvent.ofFile(
                ref, file.seenAt(), new FileArrived(ref, file.bytes(), file.modified(), ArrivalState.WAITING, reason));
    }
}
