package io.landfall.job.control.corrections;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.history.comparison.StoredVersionRows;
import io.landfall.history.decision.WaitingCorrections;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.files.ReprocessFiles;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.Reprocessing;
import io.landfall.rows.cell.AlikeTexts;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.validation.RowValidator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * {@code substitute} for all files: the contract replaces some spellings of a text by one, and the files that have them are
 * processed again. Other orders go to the handler for one file.
 */
public final class MergeSpellings implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final ApplyContracts apply;
    private final ReprocessFiles reprocess;
    private final Handler inOneFile;

    private record Plan(List<FileRef> files, Message done) {}

    private record Merge(String column, Set<String> spellings, String into) {}

    public MergeSpellings(JobContracts contracts, Hdfs hdfs, ClaimEach each, Clock clock, Handler inOneFile) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.apply = new ApplyContracts(hdfs, clock);
        this.reprocess = new ReprocessFiles(contracts, hdfs, commands, each);
        this.inOneFile = inOneFile;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        if (!order.isOn(Argument.ALL_FILES)) {
            if (order.find(Argument.SPELLINGS).isPresent()) {
                throw new RefusedException(Message.of("cell.merge.bad"));
            }
            return inOneFile.carryOut(order);
        }
        Plan plan = commands.once(order.id(), "merge", Plan.class, () -> merge(order));
        contracts.latest();
        Reprocessing.keepReason(hdfs, order.id(), plan.done());
        ClaimEach.Claimed claimed = reprocess.claim(order, plan.files(), List.of());
        return claimed.answer(Message.of("cell.merge.started")
                .with("done", plan.done())
                .with("files", claimed.claims().size()));
    }

    private Plan merge(Order order) throws IOException, RefusedException {
        contracts.latest();
        DatasetContract contract = contracts.of(order.dataset(contracts)).orElseThrow();
        Merge merge = read(order, contract);
        StoredVersionRows rows = new StoredVersionRows(hdfs, new RelationRules(contract));
        List<FileRef> files = new ArrayList<>();
        Map<String, List<Version>> byPath = active(hdfs, contract.dataset()).stream()
                .collect(Collectors.groupingBy(Version::path, LinkedHashMap::new, Collectors.toList()));
        // The merge joins a correction that waits, so that one answer accepts both.
        List<Version> latest = byPath.values().stream()
                .flatMap(atPath -> atPath.stream().map(version -> WaitingCorrections.latest(version, atPath)))
                .distinct()
                .toList();
        for (Version version : latest) {
            if (has(rows, version, merge.column(), merge.spellings())) {
                requireDistinctKeys(contract, rows, version, merge);
                files.add(version.stored().file());
            }
        }
        String title = contract.titleOf(merge.column());
        if (files.isEmpty()) {
            throw new RefusedException(Message.of("cell.merge.none").with("column", title));
        }
        try {
            apply.edit(contract.dataset(), order.requestedBy(), editor -> keep(editor, merge));
        } catch (InvalidContractException | InvalidEditException e) {
            throw new RefusedException(
                    Message.of("cell.merge.refused").with("error", Order.shortened(String.valueOf(e.getMessage()))));
        }
        return new Plan(
                files, Message.of("cell.merge.done").with("column", title).with("text", merge.into()));
    }

    private static Merge read(Order order, DatasetContract contract) throws RefusedException {
        Replacement first = OrderedCorrections.replacement(order, contract);
        Set<String> spellings = new LinkedHashSet<>(List.of(first.text()));
        try {
            Collections.addAll(
                    spellings, Json.read(order.find(Argument.SPELLINGS).orElse("[]"), String[].class));
        } catch (UncheckedIOException e) {
            throw new RefusedException(Message.of("cell.merge.bad"));
        }
        spellings.remove(first.by());
        if (first.part()
                || first.by().isBlank()
                || spellings.isEmpty()
                || spellings.stream().anyMatch(Objects::isNull)) {
            throw new RefusedException(Message.of("cell.merge.bad"));
        }
        Column column = contract.columns().get(contract.indexOf(first.column()));
        if (!AlikeTexts.canBeMerged(contract, column.name())) {
            throw new RefusedException(Message.of("cell.merge.no-text").with("column", column.title()));
        }
        Optional<Message> problem = new RowValidator(
                        List.of(column), contract.csv().in("UTF-8"))
                .cells()
                .problem(0, first.by());
        if (problem.isPresent()) {
            throw new RefusedException(problem.get());
        }
        return new Merge(column.name(), spellings, first.by());
    }

    /** A cell gets only one replacement, so those that gave a merged spelling give the new one from now on. */
    private static void keep(ContractEditor editor, Merge merge) {
        Set<String> texts = new LinkedHashSet<>(merge.spellings());
        editor.contract().reading().replacements().stream()
                .filter(old -> old.column().equals(merge.column())
                        && !old.part()
                        && merge.spellings().contains(old.by()))
                .forEach(old -> texts.add(old.text()));
        texts.remove(merge.into());
        SubstituteValues.remove(editor, merge.column(), merge.into());
        texts.forEach(text -> SubstituteValues.put(editor, new Replacement(merge.column(), text, false, merge.into())));
    }

    /** The versions that count, or may without being read again. */
    static List<Version> active(Hdfs hdfs, String dataset) throws IOException {
        return Commits.of(hdfs)
                .read(
                        dataset,
                        state -> state.versions().stream()
                                .filter(version -> version.status() == Decision.Status.ACCEPTED
                                        || version.status() == Decision.Status.WAITING)
                                .toList());
    }

    private static boolean has(StoredVersionRows rows, Version version, String column, Set<String> texts)
            throws IOException {
        Set<String> unseen = new HashSet<>(texts);
        rows.texts(version, RowSet.ALL, List.of(column), row -> unseen.remove(row.get(0)));
        return unseen.size() < texts.size();
    }

    private static void requireDistinctKeys(
            DatasetContract contract, StoredVersionRows rows, Version version, Merge merge)
            throws IOException, RefusedException {
        for (List<String> key : contract.fileRules().keys()) {
            int index = key.indexOf(merge.column());
            List<List<String>> merged = new ArrayList<>();
            if (index >= 0) {
                rows.texts(version, RowSet.ALL, key, row -> {
                    List<String> values = new ArrayList<>(row);
                    String text = values.set(index, merge.into());
                    if (!values.contains("")
                            && (text.equals(merge.into()) || merge.spellings().contains(text))) {
                        merged.add(values);
                    }
                });
            }
            if (Set.copyOf(merged).size() < merged.size()) {
                throw new RefusedException(Message.of("cell.merge.same-key").with("file", version.name()));
            }
        }
    }
}
