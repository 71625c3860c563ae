package io.landfall.job.contracts;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.CompanionNames;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.draft.FolderTables.Kind;
import io.landfall.drafting.draft.SimilarContract;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.FolderRules;
import io.landfall.job.config.JobContracts;
import io.landfall.job.contracts.DraftFromInbox.Read;
import io.landfall.job.landing.LostFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one proposal for each kind of table among some waiting files, and says what each of these files waits for. */
final class FolderProposals {
    private static final Logger LOG = LoggerFactory.getLogger(FolderProposals.class);

    /** A proposal costs as much as processing a file. */
    private static final int MAX_PROPOSALS = 50;

    private static final int MAX_NAMED = 10;
    private static final String JSON = ".json";

    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final Path inbox;
    private final DraftFromInbox drafts;

    /**
     * What a file waits for.
     *
     * @param proposal empty if it has none
     */
    record Wait(String proposal, Message reason) {
        static Wait of(Message reason) {
            return new Wait("", reason);
        }
    }

    /**
     * What was found for files that wait together.
     *
     * @param waits by their paths below the inbox; those that need nothing are absent
     * @param main that of the largest proposal
     */
    record Drafted(WaitingFiles files, Map<String, Wait> waits, Optional<Wait> main) {}

    FolderProposals(JobContracts contracts, Hdfs hdfs, Path inbox) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.inbox = inbox;
        this.drafts = new DraftFromInbox(inbox, hdfs);
    }

    /**
     * Drafts from all files that wait with one.
     *
     * @param isWanted whether a person asked for a new dataset, whatever the files resemble
     */
    Drafted draft(String path, boolean isWanted, Instant now) throws IOException {
        // In this order, the files of a proposal that is accepted meanwhile get no second one.
        List<ProposedContract> stored = stored();
        Read read = drafts.read(path, stored, now);
        Map<Kind, ProposedContract> earlier = earlier(read, stored);
        Map<String, Wait> waits = new HashMap<>();
        Optional<Wait> main = Optional.empty();
        for (Kind kind : read.tables().kinds()) {
            Optional<Wait> wait = earlier.containsKey(kind)
                    ? again(read, kind, earlier.get(kind))
                    : isTaken(read, kind) ? Optional.empty() : Optional.of(proposeNew(read, kind, isWanted));
            wait.ifPresent(found -> read.paths(kind).forEach(file -> waits.put(file, found)));
            main = main.or(() -> wait.filter(found -> !found.proposal().isEmpty()));
        }
        for (Map.Entry<String, WaitingFiles.File> file : read.files().byName().entrySet()) {
            Optional<Message> unfit = read.tables().unfit().stream()
                    .filter(each -> each.name().equals(file.getKey()))
                    .map(each -> Message.of("wait.table").with("reason", each.reason()))
                    .findFirst();
            if (unfit.isPresent()) {
                waits.put(
                        file.getValue().path(),
                        main.filter(any -> !read.files().folder().isEmpty()).orElse(Wait.of(unfit.get())));
            } else if (!file.getValue().path().contains("/")
                    && read.tables().others().contains(file.getKey())
                    && !accompanies(file.getKey(), read)) {
                waits.put(
                        file.getValue().path(),
                        Wait.of(Message.of("wait.table").with("reason", Message.of("draft.description"))));
            }
        }
        return new Drafted(read.files(), waits, main);
    }

    /** Whether a file holds the parameters of a table. It moves with that one. */
    private static boolean accompanies(String name, Read read) {
        return name.matches("(?s).*\\.ya?ml")
                && read.tables().kinds().stream()
                        .flatMap(kind -> DraftFromInbox.names(kind).stream())
                        .map(CompanionNames::dataStem)
                        .anyMatch(name.substring(0, name.lastIndexOf('.'))::equals);
    }

    List<ProposedContract> stored() throws IOException {
        List<ProposedContract> all = new ArrayList<>();
        for (String name : hdfs.names(Layout.DRAFTS)) {
            if (name.endsWith(JSON) && !name.startsWith(".")) {
                find(name.substring(0, name.length() - JSON.length())).ifPresent(all::add);
            }
        }
        return all;
    }

    private Optional<ProposedContract> find(String dataset) throws IOException {
        return FileRef.isDataset(dataset)
                ? LostFile.read(hdfs, Layout.draft(dataset), ProposedContract.class)
                : Optional.empty();
    }

    /** Pairs kinds with the proposals for their files. One whose files have left, or have joined another kind, is discarded. */
    private Map<Kind, ProposedContract> earlier(Read read, List<ProposedContract> stored) throws IOException {
        Map<Kind, ProposedContract> earlier = new HashMap<>();
        List<ProposedContract> left = new ArrayList<>(stored);
        for (Kind kind : read.tables().kinds()) {
            left.stream()
                    .filter(proposed -> read.shared(kind, proposed) > 0)
                    .max(Comparator.comparing((ProposedContract proposed) ->
                                    !proposed.edits().isEmpty())
                            .thenComparingLong(proposed -> read.shared(kind, proposed)))
                    .ifPresent(proposed -> earlier.put(kind, proposed));
            left.remove(earlier.get(kind));
        }
        for (ProposedContract proposed : left) {
            boolean isOfThese = read.files().folder().isEmpty()
                    ? !proposed.source().contains("/")
                            && read.files().byName().keySet().stream()
                                    .anyMatch(name ->
                                            FileKind.family(name).equalsIgnoreCase(FileKind.family(proposed.source())))
                    : proposed.source().startsWith(read.files().folder() + "/");
            if (isOfThese) {
                hdfs.delete(Layout.draft(proposed.dataset()));
            }
        }
        return earlier;
    }

    /** Keeps what people have answered and changed. A proposal that they change or accept meanwhile stays as they leave it. */
    private Optional<Wait> again(Read read, Kind kind, ProposedContract before) throws IOException {
        ProposedContract again;
        try {
            again = drafts.draft(read, kind, before.dataset(), Optional.of(before), List.of(), before.names());
        } catch (IOException | RuntimeException e) { // new files may hold anything, and edits may no longer fit
            LOG.info("the proposal {} stays as it is", before.dataset(), e);
            again = before;
            for (String path : read.paths(kind)) {
                again = path.contains("/") || again.files().contains(path) ? again : again.withFile(path);
            }
        }
        if (contracts.latest().byDataset().containsKey(before.dataset())) {
            return Optional.empty();
        }
        Optional<ProposedContract> now = find(before.dataset());
        if (now.filter(other -> isUntouched(before, other)).isPresent() && !again.equals(before)) {
            hdfs.write(Layout.draft(before.dataset()), Json.bytes(again));
        }
        return now.isEmpty() ? Optional.empty() : Optional.of(waitFor(again, Optional.empty()));
    }

    private static boolean isUntouched(ProposedContract before, ProposedContract now) {
        return now.yaml().equals(before.yaml()) && now.answered() == before.answered();
    }

    /** In a shared folder, files go to the dataset whose table they have. Its contract gets patterns for them. */
    private boolean isTaken(Read read, Kind kind) throws IOException {
        List<DatasetContract> alike = contracts.latest().byDataset().values().stream()
                .filter(contract -> contract.sharesFolder()
                        && contract.folder().equals(read.files().folder())
                        && kind.likeness(contract) > 0)
                .sorted(Comparator.comparingDouble(contract -> -kind.likeness(contract)))
                .toList();
        if (alike.isEmpty() || (alike.size() > 1 && kind.likeness(alike.get(0)) <= kind.likeness(alike.get(1)))) {
            return false;
        }
        if (!new DeletedFolders(contracts, hdfs, inbox)
                .leftOver(read.paths(kind))
                .isEmpty()) {
            return false;
        }
        DatasetContract contract = alike.get(0);
        List<String> foreign = new ArrayList<>(read.foreign(kind));
        foreign.removeIf(FolderRules.claims(contract));
        List<String> patterns = PathPatterns.of(DraftFromInbox.names(kind), foreign);
        ContractEditor editor =
                new ContractEditor(new ContractStore(hdfs).document(contract.dataset(), contract.sha256()));
        try {
            patterns.forEach(editor::addPattern);
            new ApplyContracts(hdfs, Clock.systemUTC())
                    .apply(
                            List.of(new Document(contract.dataset() + ContractReader.SUFFIX, editor.document())),
                            "Landfall");
        } catch (InvalidContractException e) {
            LOG.warn("the contract of {} can't take the patterns {}", contract.dataset(), patterns, e);
            return false;
        }
        return !patterns.isEmpty();
    }

    private Wait proposeNew(Read read, Kind kind, boolean isWanted) throws IOException {
        if (hdfs.names(Layout.DRAFTS).size() >= MAX_PROPOSALS) {
            return Wait.of(Message.of("wait.many-proposals").with("proposals", MAX_PROPOSALS));
        }
        Map<String, DatasetContract> inForce = contracts.latest().byDataset();
        String folder = read.files().folder();
        String title = folder.isEmpty() ? FileKind.stem(kind.lead().name()) : read.title(kind);
        String dataset = freeName(folder, title);
        ProposedContract proposed;
        try {
            proposed = drafts.draft(read, kind, dataset, Optional.empty(), List.of(), Map.of());
        } catch (UnreadableFileException e) {
            return Wait.of(Message.of("wait.table").with("reason", e.coded()));
        } catch (IOException | RuntimeException e) { // the files may be gone, and may hold anything
            LOG.info("no contract can be proposed for {}", kind.lead().name(), e);
            return Wait.of(otherPlace(e, inForce));
        }
        Optional<SimilarContract> similar = SimilarContract.of(proposed.contract(), inForce.values());
        if (!isWanted && similar.filter(other -> other.differences().isEmpty()).isPresent()) {
            String other = similar.get().dataset();
            return Wait.of(
                    contracts.folderOf(other).equals(other)
                            ? Message.of("wait.same-columns").with("dataset", other)
                            : Message.of("wait.named-folder")
                                    .with("dataset", other)
                                    .with("folder", contracts.folderOf(other)));
        }
        hdfs.write(Layout.draft(dataset), Json.bytes(proposed));
        return waitFor(proposed, similar);
    }

    /** A name for the dataset of files in a folder, or in the inbox itself. */
    String freeName(String folder, String title) throws IOException {
        List<String> proposals = hdfs.names(Layout.DRAFTS);
        Map<String, DatasetContract> inForce = contracts.latest().byDataset();
        Set<String> deleted = contracts.deleted().keySet();
        Predicate<String> isTaken = name -> inForce.containsKey(name)
                || deleted.contains(name)
                || proposals.contains(name + JSON)
                || (folder.isEmpty() && Files.isDirectory(inbox.resolve(name)));
        return FileRef.isDataset(title) && title.equals(folder) && !isTaken.test(title)
                ? title
                : CleanNames.freeDataset(title, isTaken);
    }

    private static Message otherPlace(Exception why, Map<String, DatasetContract> inForce) {
        List<String> names = inForce.values().stream()
                .map(DatasetContract::folder)
                .distinct()
                .limit(MAX_NAMED)
                .toList();
        Message place = Message.of("wait.other-place").with("error", why.getMessage());
        Message folders = inForce.size() > MAX_NAMED
                ? Message.of("inbox.some-folders").with("folders", names)
                : Message.of("inbox.folders").with("folders", names);
        return names.isEmpty() ? place : Message.all(List.of(place, folders));
    }

    static Wait waitFor(ProposedContract proposed, Optional<SimilarContract> similar) {
        List<Message> asides = new ArrayList<>();
        if (proposed.paths().size() > 1) {
            asides.add(Message.of("draft.tried-on").with("file", WaitingFiles.nameOf(proposed.source())));
        }
        similar.ifPresent(other -> asides.add(other.inWords()));
        proposed.survey().flatMap(Survey::warning).ifPresent(asides::add);
        return new Wait(
                proposed.dataset(),
                Message.of("wait.contract")
                        .with("dataset", proposed.dataset())
                        .with("passing", proposed.passing())
                        .with("rows", proposed.rows())
                        .with(
                                "similar",
                                asides.isEmpty()
                                        ? Message.NONE
                                        : Message.of("common.aside").with("message", asides)));
    }
}
