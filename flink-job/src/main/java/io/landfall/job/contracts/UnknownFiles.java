package io.landfall.job.contracts;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.ArrivalState;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.draft.ChosenAnswers;
import io.landfall.engine.draft.CleanNames;
import io.landfall.engine.draft.ContractDraft;
import io.landfall.engine.draft.FileKind;
import io.landfall.engine.draft.SimilarContract;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.ArrivalNotice.UnknownFile;
import io.landfall.job.arrival.FileNameCodec;
import io.landfall.job.config.JobContracts;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.copy.MoveIntoFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out what a file that no contract claims waits for: another name, another folder, or a contract, which is
 * proposed then. Files of one folder, and those in the inbox itself whose names differ in numbers only, share a
 * proposal.
 */
final class UnknownFiles {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownFiles.class);

    /** A proposal costs as much as processing the file. */
    private static final int MOST_PROPOSALS = 50;

    /** More files have to be moved by hand. */
    private static final int MOST_FILES = 1_000;

    private static final Pattern YAML = Pattern.compile("(?i)\\.ya?ml$");
    private static final int MAX_STEM_LENGTH = 60;

    /** A proposal is drafted again as its first files arrive, since they show its series. */
    private static final int MAX_REDRAFTED_FILES = 4;

    private static final long MAX_REDRAFTED_ROWS = 50_000;
    private static final int MOST_DATASETS = 10;
    private static final long MOST_BYTES = 1L << 30;

    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final Path inbox;
    private final DraftFromInbox drafts;
    private final Map<String, Integer> redrafts = new HashMap<>();

    UnknownFiles(JobContracts contracts, Hdfs hdfs, Path inbox) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.inbox = inbox;
        this.drafts = new DraftFromInbox(inbox, hdfs);
    }

    /** Says what the file waits for; nothing if it is being moved into the folder of its new dataset, or may be a companion. */
    Optional<StageEvent> examine(UnknownFile file) throws IOException {
        // A new contract makes the watch report the file once more, and only once.
        Map<String, DatasetContract> inForce = contracts.latest().byDataset();
        int slash = file.name().indexOf('/');
        String folder = slash < 0 ? "" : file.name().substring(0, slash);
        DatasetContract near = inForce.get(folder);
        if (near != null) {

            return Optional.of(waiting(
                    file,
                    folder,
                    Message.of("wait.name")
                            .with("patterns", near.arrival().include())
                            .with("folder", folder)
                            .with("file", file.name().substring(slash + 1))));
        }
        String dataset = CleanNames.dataset(slash < 0 ? FileKind.stem(file.name()) : folder);
        List<String> suggested = withName(inForce, name -> FileKind.resembles(file.name(), name));
        if (isForNewDataset(file)) {
            return proposeAsked(file, dataset, suggested, inForce);
        }
        List<String> owners = owners(file, inForce);
        if (owners.size() == 1) {
            return move(file, dataset, owners.get(0));
        }
        if (suggested.size() == 1 && folder.isEmpty() && !hdfs.exists(Layout.draft(dataset))) {
            return Optional.of(
                    waiting(file, Layout.NO_DATASET, Message.of("wait.folder").with("dataset", suggested.get(0))));
        }
        if (inForce.containsKey(dataset)) {
            boolean isMoved =
                    hdfs.exists(Layout.draft(dataset)) || !Files.exists(FileNameCodec.path(inbox, file.name()));
            return isMoved
                    ? Optional.empty()
                    : Optional.of(waiting(
                            file, Layout.NO_DATASET, Message.of("wait.folder").with("dataset", dataset)));
        }
        if (!folder.isEmpty() && YAML.matcher(file.name()).find()) {
            // No table. If the contract that comes does not name it as a companion, it is reported then.
            LOG.info("{} may be a companion; it waits until its folder has a contract", file.name());
            return Optional.empty();
        }
        return Optional.of(propose(file, folder, dataset, inForce));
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
        return Files.exists(inbox.resolve(InboxNames.newMarker(file.name())));
    }

    /** Proposes a dataset under a free name, whatever the file resembles. */
    private Optional<StageEvent> proposeAsked(
            UnknownFile file, String dataset, List<String> suggested, Map<String, DatasetContract> inForce)
            throws IOException {
        String name = dataset;
        for (int number = 2; inForce.containsKey(name); number++) {
            if (hdfs.exists(Layout.draft(name))) {
                return Optional.empty(); // it is being accepted
            }
            name = dataset.substring(0, Math.min(dataset.length(), MAX_STEM_LENGTH)) + "-" + number;
        }
        StageEvent event = propose(file, "", name, inForce);
        if (suggested.isEmpty() && name.equals(dataset)) {
            // No older dataset has its name, so it may follow files that came with it into their new one.
            try {
                Files.deleteIfExists(inbox.resolve(InboxNames.newMarker(file.name())));
            } catch (IOException e) {
                LOG.warn("can't remove the marker of {}; it keeps a proposal of its own", file.name(), e);
            }
        }
        return Optional.of(event);
    }

    /** Moves a file into the dataset that takes such names, and discards what was proposed from it. If that fails, it waits. */
    private Optional<StageEvent> move(UnknownFile file, String proposal, String dataset) throws IOException {
        MoveIntoFolder folders = new MoveIntoFolder(inbox.toString());
        try {
            folders.move(dataset, List.of(file.name()));
        } catch (IOException e) {
            LOG.warn("can't move {} into {}", file.name(), dataset, e);
        }
        if (folders.has(file.name())) {
            return Optional.of(
                    waiting(file, Layout.NO_DATASET, Message.of("wait.folder").with("dataset", dataset)));
        }
        if (LostFile.read(hdfs, Layout.draft(proposal), ProposedContract.class)
                .filter(draft -> draft.source().equals(file.name()))
                .isPresent()) {
            hdfs.delete(Layout.draft(proposal));
        }
        return Optional.empty();
    }

    private StageEvent propose(UnknownFile file, String folder, String dataset, Map<String, DatasetContract> inForce)
            throws IOException {
        Optional<ProposedContract> proposed = LostFile.read(hdfs, Layout.draft(dataset), ProposedContract.class);
        if (proposed.isEmpty()) {
            if (hdfs.names(Layout.DRAFTS).size() >= MOST_PROPOSALS) {
                return waiting(
                        file,
                        Layout.NO_DATASET,
                        Message.of("wait.many-proposals").with("proposals", MOST_PROPOSALS));
            }
            return proposeNew(file, folder, dataset, inForce);
        }
        StageEvent event = proposed(file, folder, proposed.get(), Optional.empty());
        if (!file.name().equals(proposed.get().source())) {
            redraft(dataset, file);
        }
        return event;
    }

    /** Leaves a proposal alone that a person has changed, or changes meanwhile. */
    private void redraft(String dataset, UnknownFile file) throws IOException {
        Optional<ProposedContract> before = LostFile.read(hdfs, Layout.draft(dataset), ProposedContract.class)
                .filter(draft ->
                        draft.edits().isEmpty() && draft.answered() == 0 && draft.rows() <= MAX_REDRAFTED_ROWS);
        ProposedContract again;
        try {
            if (before.isEmpty() || redrafts.merge(dataset, 1, Integer::sum) > MAX_REDRAFTED_FILES) {
                return;
            }
            again = drafts.again(before.get(), List.of(), before.get().names(), file.seenAt());
        } catch (IOException | RuntimeException e) { // its first file may be gone, or be another one
            LOG.info("the proposal {} stays as it is", dataset, e);
            return;
        }
        if (!again.yaml().equals(before.get().yaml())
                && before.equals(LostFile.read(hdfs, Layout.draft(dataset), ProposedContract.class))) {
            hdfs.write(Layout.draft(dataset), Json.bytes(again));
        }
    }

    private StageEvent proposeNew(UnknownFile file, String folder, String dataset, Map<String, DatasetContract> inForce)
            throws IOException {
        if (file.bytes() > MOST_BYTES) {
            return waiting(file, Layout.NO_DATASET, Message.of("wait.too-long-to-propose"));
        }
        redrafts.remove(dataset);
        ContractDraft draft;
        ChosenAnswers questions = new ChosenAnswers(List.of(), Map.of());
        try {
            draft = drafts.draft(dataset, file.name(), file.seenAt(), questions);
        } catch (IOException | RuntimeException e) { // nothing but this file was touched, and it may hold anything
            LOG.info("no contract can be proposed for {}", file.name(), e);
            return waiting(file, Layout.NO_DATASET, notReadable(e, inForce.keySet()));
        }
        Optional<SimilarContract> similar = SimilarContract.of(draft.contract(), inForce.values());
        if (!isForNewDataset(file)
                && similar.filter(other -> other.differences().isEmpty()).isPresent()) {
            String other = similar.get().dataset();
            return waiting(
                    file, Layout.NO_DATASET, Message.of("wait.same-columns").with("dataset", other));
        }
        ProposedContract proposed = draft.proposed(file.name(), questions.asked(), Map.of(), List.of());
        hdfs.write(Layout.draft(dataset), Json.bytes(proposed));
        return proposed(file, folder, proposed, similar);
    }

    private static Message notReadable(Exception why, Set<String> datasets) {
        if (why instanceof UnreadableFileException unreadable) {
            return Message.of("wait.table").with("reason", unreadable.coded());
        }
        List<String> names = datasets.stream().limit(MOST_DATASETS).toList();
        Message place = Message.of("wait.other-place").with("error", why.getMessage());
        Message folders = datasets.size() > MOST_DATASETS
                ? Message.of("inbox.some-folders").with("folders", names)
                : Message.of("inbox.folders").with("folders", names);
        return names.isEmpty() ? place : Message.all(List.of(place, folders));
    }

    private StageEvent proposed(
            UnknownFile file, String folder, ProposedContract proposed, Optional<SimilarContract> similar)
            throws IOException {
        boolean isInPlace = folder.equals(proposed.dataset());
        if (!isInPlace
                && !proposed.files().contains(file.name())
                && proposed.files().size() < MOST_FILES) {
            hdfs.write(Layout.draft(proposed.dataset()), Json.bytes(proposed.withFile(file.name())));
        }
        Message reason = Message.of("wait.contract")
                .with("dataset", proposed.dataset())
                .with("passing", proposed.passing())
                .with("rows", proposed.rows())
                .with(
                        "similar",
                        similar.map(other -> Message.of("common.aside").with("message", other.inWords()))
                                .orElse(Message.NONE));
        return waiting(file, proposed.dataset(), reason);
    }

    /** The event has the file's later name in its dataset, so that all it waits for and goes through is about one file. */
    private static StageEvent waiting(UnknownFile file, String dataset, Message reason) {
        String name = dataset.equals(Layout.NO_DATASET)
                ? file.name()
                : file.name().substring(file.name().indexOf('/') + 1);
        FileRef ref = new FileRef(dataset, FileRef.idOf(dataset, name), 1, name);
        LOG.info("{} waits for {}", file.name(), reason);
        return StageEvent.ofFile(
                ref, file.seenAt(), new FileArrived(ref, file.bytes(), file.modified(), ArrivalState.WAITING, reason));
    }
}
