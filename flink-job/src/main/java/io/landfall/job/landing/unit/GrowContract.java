package io.landfall.job.landing.unit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.value.CleanNames;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.copy.OpenProofs;
import io.landfall.job.landing.copy.RawCopies;
import io.landfall.job.landing.unit.ExamineUnit.Examined;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.form.FormLines;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.title.SimilarSenders;
import io.landfall.reading.title.TitleColumns;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the contract in force the columns and types that the files of one unit need. The unit is then examined again under that
 * contract, and its manifest pins it. A replay finds the contract grown, and changes nothing more.
 */
final class GrowContract {
    private static final Logger LOG = LoggerFactory.getLogger(GrowContract.class);
    private static final String BY = "Landfall";

    /** A column is added in one round and widened in the next. The others are for units that grow the contract at the same time. */
    private static final int MAX_ROUNDS = 20;

    private final Hdfs hdfs;
    private final PinnedContracts contracts;
    private final Clock clock;
    private final Map<FileRef, Set<Growth>> made = new HashMap<>();
    private int rounds;

    GrowContract(Hdfs hdfs, PinnedContracts contracts, Clock clock) {
        this.hdfs = hdfs;
        this.contracts = contracts;
        this.clock = clock;
    }

    /** Returns the unit under a contract that has what its files need. That is the given one unless the contract may and must grow. */
    Examined grow(Claim claim, Examined first, ExamineUnit examining) throws IOException {
        RawCopies copied = first.copied();
        Examined unit = first;
        Optional<DatasetContract> next = next(unit.contract(), unit.files());
        while (next.isPresent()) {
            unit = claim.unit().isOfMany()
                    ? examining.copyAndExamine(claim, next.get(), OpenProofs.NONE)
                    : examining.again(
                            claim,
                            next.get(),
                            new RawCopies(List.of(copied.files().get(0).unread()), copied.single(), copied.keeper()));
            next = next(unit.contract(), unit.files());
        }
        return new Examined(
                unit.contract(),
                unit.copied(),
                unit.files().stream().map(this::noted).toList(),
                unit.older(),
                unit.repeated());
    }

    /** The contract under which the files must be examined again; empty if they stay as they are. */
    private Optional<DatasetContract> next(DatasetContract contract, List<ExaminedFile> files) throws IOException {
        boolean asks = files.stream()
                .anyMatch(file -> file.failure().flatMap(why -> why.question()).isPresent());
        Map<FileRef, List<Growth>> needs = needs(files);
        if (!needs.isEmpty() && TotalRules.of(contract).form().isPresent()) {
            postponeSimilarSenders(needs);
        }
        if (!contract.grows() || (needs.isEmpty() && !asks) || ++rounds > MAX_ROUNDS) {
            return Optional.empty();
        }
        // A newer contract may have what these files need, or what they ask.
        Optional<DatasetContract> newer = successor(contract);
        if (newer.isPresent() || needs.isEmpty()) {
            return newer;
        }
        boolean[] isGrown = {false};
        try {
            new ApplyContracts(hdfs, clock).edit(contract.dataset(), BY, editor -> {
                isGrown[0] = editor.contract().sha256().equals(contract.sha256());
                if (isGrown[0]) {
                    edit(editor, contract, needs.values());
                }
            });
        } catch (InvalidEditException | InvalidContractException e) {
            LOG.warn("the contract of {} stays as it is, and its files say what it lacks", contract.dataset(), e);
            return Optional.empty();
        }
        if (isGrown[0]) {
            needs.forEach((file, changes) ->
                    made.computeIfAbsent(file, any -> new LinkedHashSet<>()).addAll(changes));
        }
        return successor(contract);
    }

    private Optional<DatasetContract> successor(DatasetContract contract) throws IOException {
        Optional<String> other =
                new ContractStore(hdfs).inForce(contract.dataset()).filter(sha256 -> !sha256.equals(contract.sha256()));
        try {
            return other.isEmpty() ? Optional.empty() : Optional.of(contracts.of(contract.dataset(), other.get()));
        } catch (InvalidContractException e) {
            return Optional.empty(); // of a later release; the files keep the contract that they were claimed under
        }
    }

    /** A file whose new column may be that of an earlier file under another name has its turn in the next round, and asks then. */
    private static Map<FileRef, List<Growth>> needs(List<ExaminedFile> files) {
        Map<FileRef, List<Growth>> needs = new LinkedHashMap<>();
        Set<String> added = new LinkedHashSet<>();
        for (ExaminedFile file : files) {
            List<Growth> own = file.inspection()
                    .flatMap(any -> file.copied().inspection())
                    .map(Inspection::growth)
                    .orElse(List.of());
            List<String> headers = newHeaders(own);
            if (!own.isEmpty()
                    && (added.containsAll(headers)
                            || HeaderHistory.of(HeaderHistory.Field.named(added), HeaderHistory.Field.named(headers))
                                    .matches()
                                    .isEmpty())) {
                needs.put(file.copied().file(), own);
                added.addAll(headers);
            }
        }
        return needs;
    }

    /** A new sender who resembles an earlier new one is not added, so that the file asks in the next round. */
    private static void postponeSimilarSenders(Map<FileRef, List<Growth>> needs) {
        Set<String> added = new LinkedHashSet<>();
        for (Map.Entry<FileRef, List<Growth>> file : needs.entrySet()) {
            List<Growth> now = new ArrayList<>();
            for (Growth change : file.getValue()) {
                if (change.kind() != Growth.Kind.SENDER) {
                    now.add(change);
                } else if (added.stream().noneMatch(known -> SimilarSenders.resemble(change.subject(), known))) {
                    now.add(change);
                    added.add(change.subject());
                }
            }
            file.setValue(now);
        }
    }

    private static List<String> newHeaders(Collection<Growth> changes) {
        return changes.stream()
                .filter(change -> change.kind() == Growth.Kind.NEW_COLUMN)
                .map(Growth::subject)
                .distinct()
                .toList();
    }

    private static void edit(ContractEditor editor, DatasetContract contract, Collection<List<Growth>> needs) {
        Map<List<Object>, Growth> merged = new LinkedHashMap<>();
        needs.stream()
                .flatMap(List::stream)
                .forEach(change -> merged.merge(
                        List.of(
                                change.kind(),
                                change.kind() == Growth.Kind.NEW_COLUMN || change.kind() == Growth.Kind.SENDER
                                        ? HeaderKey.of(change.subject())
                                        : change.subject()),
                        change,
                        GrowContract::both));
        CleanNames names = CleanNames.beside(contract.columns());
        List<Edit> edits = new ArrayList<>();
        for (Growth change : merged.values()) {
            switch (change.kind()) {
                case NEW_COLUMN -> {
                    String name =
                            names.column(change.subject(), contract.columns().size() + 1);
                    edits.add(Edit.of(name, Attribute.HEADER, change.subject()));
                    if (change.value().isEmpty()) {
                        editor.addItem(editor.root(), OpenTypes.PROPERTY, OpenTypes.topic(name));
                    } else {
                        edits.add(Edit.of(name, Attribute.TYPE, change.value()));
                    }
                    if (Recording.of(contract).isPresent()) {
                        edits.add(Edit.of(name, Attribute.UNIT, CleanNames.unit(change.subject())));
                    }
                }
                case TYPE -> {
                    edits.add(Edit.of(change.subject(), Attribute.TYPE, change.value()));
                    addToSums(editor, contract, change);
                }
                case FORMAT -> edits.add(Edit.of(change.subject(), Attribute.FORMAT, change.value()));
                case SENDER ->
                    Edits.apply(
                            List.of(TitleColumns.senders(
                                    new Attributes(editor.document()), change.value(), List.of(change.subject()))),
                            editor);
                case FORM_LINES ->
                    edits.add(
                            FormLines.declaring(contract, change.value().lines().toList()));
                case PROVEN_ORDER ->
                    editor.removeItem(editor.root(), OpenTypes.PROPERTY, Question.Kind.DATE_ORDER.topic(""));
            }
        }
        Edits.apply(edits, editor);
    }

    /** The draft would have added up such a column, had it seen its numbers. The dataset's total stays the same column. */
    private static void addToSums(ContractEditor editor, DatasetContract contract, Growth change) {
        Column column = contract.columns().get(contract.indexOf(change.subject()));
        if (OpenTypes.hasNoType(contract, column)
                && width(change.value()) >= 0
                && SummedHeaders.isSummed(column.source() + " " + column.unit().orElse(""))
                && editor.property(editor.root(), "landfall.overview") instanceof ObjectNode overview
                && overview.path("sums") instanceof ArrayNode sums) {
            sums.add(column.name());
            contract.overview().total().ifPresent(total -> overview.put("total", total));
        }
    }

    /** Merges the changes that two files need in one column. If their formats differ, the first is declared. */
    private static Growth both(Growth one, Growth other) {
        if (one.value().equals(other.value())
                || one.kind() == Growth.Kind.FORMAT
                || one.kind() == Growth.Kind.FORM_LINES) {
            return one;
        }
        if (one.value().isEmpty() || other.value().isEmpty()) {
            return one.value().isEmpty() ? other : one;
        }
        int first = width(one.value());
        int second = width(other.value());
        return first < 0 || second < 0
                ? new Growth(one.kind(), one.subject(), "string", one.note())
                : new Growth(one.kind(), one.subject(), (first >= second ? one : other).value(), one.note());
    }

    /** Orders the types of numbers; -1 for others. */
    private static int width(String type) {
        if (type.startsWith("decimal")) {
            return 1 + Integer.parseInt(type.replaceAll(".*,|\\)", ""));
        }
        return type.equals("integer") ? 0 : type.equals("number") ? Integer.MAX_VALUE : -1;
    }

    /** A file with notes on what it has changed. */
    private ExaminedFile noted(ExaminedFile file) {
        Set<Growth> changes = made.getOrDefault(file.copied().file(), Set.of());
        if (changes.isEmpty() || file.inspection().isEmpty()) {
            return file;
        }
        List<String> headers = newHeaders(changes);
        Message added = headers.isEmpty()
                ? Message.NONE
                : Message.of("reading.new-columns").with("columns", Decisions.listed(headers));
        Inspection noted = file.inspection().get();
        for (Message note : Stream.concat(Stream.of(added), changes.stream().map(Growth::note))
                .filter(note -> !note.isEmpty())
                .distinct()
                .toList()) {
            noted = noted.withNote(note);
        }
        return new ExaminedFile(file.copied(), Optional.of(noted), file.failure(), file.companions());
    }
}
