package io.landfall.cli.combine;

import io.landfall.cli.context.StatedOptions;
import io.landfall.cli.context.WrongInputException;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.store.ContractStore;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.drafting.draft.FolderDraft;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.job.direct.CopyDatasets;
import io.landfall.job.direct.DirectJob;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One run: lists the folder, drafts its contracts, processes the files, settles the questions, and writes a table for each contract. */
final class CombineFolder {
    private final Path folder;
    private final String hdfs;
    private final Interview interview;
    private final Optional<Review> review;
    private final ProgressLine progress;
    private final Remarks remarks = new Remarks();
    private final Instant start = Instant.now();

    /** Files that are no tables. Each contract may take them as companions or checksums. */
    private final Set<String> sideFiles = new TreeSet<>();

    private final Set<String> usedSideFiles = new HashSet<>();

    /** Why earlier results may have the only copy of some rows. */
    private final Map<Path, String> irreplaceable = new HashMap<>();

    private record Plan(Document contract, Set<String> files) {}

    CombineFolder(Path folder, String hdfs, Interview interview, Optional<Review> review, ProgressLine progress) {
        this.hdfs = hdfs;
        this.folder = folder;
        this.interview = interview;
        this.review = review;
        this.progress = progress;
    }

    /**
     * Writes the largest table to {@code out}, and further ones beside it. Empty if the result is not accepted; nothing is written then.
     *
     * @param given a contract for all files; without one, they are drafted
     * @param contractFile where the contract of the largest table is saved
     */
    Optional<Result> run(Optional<Document> given, Path out, Optional<Path> contractFile)
            throws IOException, InterruptedException, WrongInputException {
        FolderAtRest files = new FolderAtRest(folder);
        UnpackZips zips =
                new UnpackZips(files, given.map(document -> ContractReader.read(document.name(), document.content())));
        if (!zips.isNeeded()) {
            return combine(folder, files, given, out, contractFile);
        }
        try (Scratch unpacked = new Scratch()) {
            progress.show("Unpacking");
            Path copy = unpacked.folder().resolve("files");
            addUnreadable(files);
            zips.into(copy, remarks.refused);
            return combine(copy, new FolderAtRest(copy), given, out, contractFile);
        }
    }

    private Optional<Result> combine(
            Path root, FolderAtRest files, Optional<Document> given, Path out, Optional<Path> contractFile)
            throws IOException, InterruptedException, WrongInputException {
        List<String> names = inputs(files);
        checkReplaceable(out);
        checkReplaceable(WriteTable.beside(out, "rejected"));
        List<Plan> plans = given.isPresent() ? List.of(new Plan(given.get(), Set.copyOf(names))) : draft(files, names);
        try (Scratch scratch = new Scratch();
                DirectJob job = new DirectJob(root, scratch.folder(), progress)) {
            List<WriteTable> writers = new ArrayList<>();
            Map<String, InputFile> inputs = new TreeMap<>();
            names.stream()
                    .filter(name -> !sideFiles.contains(name))
                    .forEach(name -> inputs.put(name, new InputFile(source(files, name), Optional.empty(), "")));
            for (Plan plan : plans) {
                DatasetContract contract = process(job, files, plan);
                String dataset = contract.dataset();
                History history = History.read(job.store(), dataset);
                List<LedgerEntry> newest = new Ledger(job.store()).newest(dataset);
                remarks.add(
                        contract,
                        given.isEmpty(),
                        history.state(),
                        newest,
                        new AuditedFolder(contract, history.state(), newest, job.store(), !interview.recommends()));
                if (interview.recommends()) {
                    newest.forEach(entry -> remarks.addUnconfirmed(
                            entry, interview.recommended(entry.file().name())));
                }
                String document = new String(
                        new ContractStore(job.store()).document(dataset, contract.sha256()), StandardCharsets.UTF_8);
                for (LedgerEntry entry : newest) {
                    String name = entry.file().name();
                    inputs.put(name, new InputFile(source(files, name), Optional.of(entry), document));
                    if (interview.wasAnsweredForOthers(name)) {
                        remarks.addAnsweredForOthers(entry);
                    }
                }
                remarks.addZone(contract, job.store());
                Path file = writers.isEmpty() ? out : WriteTable.beside(out, dataset);
                checkReplaceable(file);
                checkReplaceable(WriteTable.beside(file, "rejected"));
                Set<String> others = new HashSet<>();
                plans.forEach(other -> others.addAll(other.files()));
                others.removeAll(plan.files());
                writers.add(new WriteTable(job, scratch, contract, history, file, others, remarks));
            }
            List<Table> tables = writers.stream().map(WriteTable::table).toList();
            SplitSeries.find(tables, plans.stream().map(Plan::files).toList(), remarks);
            Result result = result(tables, contractFile);
            progress.clear();
            if (review.isPresent() && !review.get().accepts(result, List.copyOf(inputs.values()))) {
                return Optional.empty();
            }
            write(writers, result, new ContractStore(job.store()));
            remember(tables, new ContractStore(job.store()), scratch, Memory.beside(out, folder));
            scratch.checkReplaced();
            return Optional.of(result);
        }
    }

    private void write(List<WriteTable> writers, Result result, ContractStore contracts) throws IOException {
        for (int i = 0; i < writers.size(); i++) {
            Table table = writers.get(i).table();
            progress.show("Writing " + table.file().getFileName());
            writers.get(i).write(result);
            if (!result.savedContracts().isEmpty()) {
                Files.write(
                        result.savedContracts().get(i), withAnswers(table, contracts), StandardOpenOption.CREATE_NEW);
            }
        }
    }

    private byte[] withAnswers(Table table, ContractStore contracts) throws IOException {
        return interview
                .memory()
                .keptIn(contracts.document(
                        table.contract().dataset(), table.contract().sha256()));
    }

    private void remember(List<Table> tables, ContractStore contracts, Scratch scratch, Path file) throws IOException {
        Memory memory = interview.memory();
        if (memory.hasChanged() && memory.isEmpty()) {
            Files.deleteIfExists(file);
        } else if (memory.hasChanged() && !tables.isEmpty()) {
            scratch.replace(file, part -> Files.write(part, memory.withMarks(withAnswers(tables.get(0), contracts))));
        }
    }

    private SourceFile source(FolderAtRest files, String name) {
        return new SourceFile(name, new LocalFile(files.path(name)), start, Map.of(), "");
    }

    private Result result(List<Table> tables, Optional<Path> contractFile) {
        sideFiles.removeAll(usedSideFiles);
        sideFiles.forEach(name -> remarks.leftOut.put(name, "not a table"));
        if (tables.isEmpty() && remarks.refused.isEmpty()) {
            throw Refusal.wrongInput(Terminal.plain(folder + " has no tables to combine"));
        }
        interview.unseen().forEach((name, why) -> {
            if (!remarks.leftOut.containsKey(name) && !remarks.warnings.has(name)) {
                remarks.warnings.add(name, why);
            }
        });
        interview.unproven().forEach(remarks.warnings::add);
        List<Path> saved = new ArrayList<>();
        contractFile.ifPresent(first -> tables.forEach(table -> saved.add(
                saved.isEmpty() ? first : first.resolveSibling(table.contract().dataset() + ContractReader.SUFFIX))));
        return new Result(tables, interview.decisions(), remarks, saved);
    }

    /** Refuses to write over a file of the folder, unless it is an earlier result that can be made again; and over an open file. */
    private void checkReplaceable(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw Refusal.wrongInput(Terminal.plain(file + " is a folder; give --out the name of a file"));
        }
        if (Files.exists(file) && file.toRealPath().startsWith(folder) && !EarlierResults.is(file)) {
            throw Refusal.wrongInput(Terminal.plain(file + " is one of the files to combine; give --out another name"));
        }
        String loss = Files.exists(file) ? irreplaceable.get(file.toRealPath()) : null;
        if (loss != null) {
            throw Refusal.wrongInput(Terminal.plain(file + " is not replaced: " + loss));
        }
        Scratch.checkNotOpen(file);
    }

    private void addUnreadable(FolderAtRest files) {
        files.unreadable().forEach((name, why) -> remarks.refused.put(name, why.english()));
    }

    private void addEarlierResult(FolderAtRest files, String name) throws IOException {
        List<String> gone;
        try {
            gone = ResultOrigins.gone(files.path(name), name, files.names());
        } catch (UnreadableFileException e) {
            remarks.refused.put(name, e.coded().english());
            return;
        }
        if (gone.isEmpty()) {
            remarks.leftOut.put(name, "written by Landfall");
            return;
        }
        String why = "it is an earlier result with rows of files that are no longer in the folder ("
                + Phrases.first(gone, Summary.MAX_NAMES).english()
                + "). Put them back, or move it away if their rows shall not count";
        remarks.refused.put(name, why);
        irreplaceable.put(FileNameCodec.path(folder, name), why);
    }

    private List<String> inputs(FolderAtRest files) throws IOException {
        addUnreadable(files);
        List<String> names = new ArrayList<>();
        for (String name : files.names()) {
            if (EarlierResults.is(files.path(name))) {
                addEarlierResult(files, name);
            } else if (!name.endsWith(ContractReader.SUFFIX)) {
                names.add(name);
            }
        }
        names.stream().filter(FileKind::isDocument).forEach(sideFiles::add);
        if (names.isEmpty() && remarks.refused.isEmpty()) {
            throw Refusal.wrongInput(Terminal.plain(folder + " has no files to combine"));
        }
        return names;
    }

    private List<Plan> draft(FolderAtRest files, List<String> names) throws IOException, WrongInputException {
        progress.show("Looking at " + Summary.count(names.size(), "file"));
        List<SourceFile> sources =
                names.stream().map(name -> source(files, name)).toList();
        FolderDraft draft = FolderDraft.of(String.valueOf(folder.getFileName()), sources, interview);
        if (!draft.proposals().isEmpty()) {
            StatedOptions.check(
                    interview.stated(),
                    draft.proposals().stream()
                            .map(each -> each.draft().contract())
                            .toList());
        }
        draft.unfit()
                .forEach(file -> remarks.refused.put(file.name(), file.reason().english()));
        draft.proposals().forEach(remarks::addDraft);
        sideFiles.addAll(names);
        draft.unfit().forEach(file -> sideFiles.remove(file.name()));
        draft.proposals().forEach(proposal -> proposal.files().forEach(file -> sideFiles.remove(file.name())));
        return draft.proposals().stream()
                .map(proposal -> new Plan(
                        new Document(
                                proposal.draft().contract().dataset() + ContractReader.SUFFIX,
                                proposal.draft().yaml().getBytes(StandardCharsets.UTF_8)),
                        proposal.files().stream().map(SourceFile::name).collect(Collectors.toSet())))
                .toList();
    }

    /** Only a contract that reads other datasets needs a running Landfall. */
    private void copyOthers(DirectJob job, DatasetContract contract) {
        List<String> others = contract.sql().map(ContractSql::datasets).orElse(List.of());
        try {
            if (!others.isEmpty()) {
                new CopyDatasets(Hdfs.connect(hdfs), job.store()).readBy(contract);
            }
        } catch (IOException e) {
            throw Refusal.broken(Terminal.plain("the contract reads " + String.join(", ", others)
                    + " from a running Landfall; start it, or remove the lookup (" + e.getMessage() + ")"));
        }
    }

    /** Returns the contract that is in force after all answers. */
    private DatasetContract process(DirectJob job, FolderAtRest files, Plan plan)
            throws IOException, InterruptedException {
        copyOthers(
                job, ContractReader.read(plan.contract().name(), plan.contract().content()));
        DatasetContract contract = job.apply(plan.contract());
        Set<String> names = new HashSet<>(sideFiles);
        for (String name : plan.files()) {
            if (CorrectionName.matches(contract.dataset(), name)) {
                remarks.refused.put(name, "it has the name of corrections, which only a running Landfall takes");
            } else {
                names.add(name);
            }
        }
        FolderAtRest.Arrivals arrivals = files.scan(contract, names);
        arrivals.untaken().forEach((name, why) -> {
            if (!sideFiles.contains(name)) {
                remarks.refused.put(name, why.english());
            }
        });
        names.removeAll(arrivals.untaken().keySet());
        usedSideFiles.addAll(names);
        job.process(arrivals);
        interview.settle(job, contract.dataset());
        return job.contract(contract.dataset());
    }
}
