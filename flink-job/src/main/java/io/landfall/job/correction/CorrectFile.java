package io.landfall.job.correction;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Sender;
import io.landfall.job.correction.CorrectedTable.Row;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.job.ledger.ReadAgain;
import io.landfall.rows.correction.Reject;
import io.landfall.rows.correction.RejectedRecords;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.Corrections;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Corrects the rejected rows of one file: claims a new generation for each of its versions that they are of. */
final class CorrectFile {
    private final Hdfs hdfs;
    private final FileHistory history;
    private final CommandLog commands;
    private final KnownFiles files;
    private final PinnedContracts contracts;

    CorrectFile(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.commands = new CommandLog(hdfs);
        this.files = new KnownFiles(hdfs);
        this.contracts = new PinnedContracts(hdfs);
    }

    /**
     * What came of it.
     *
     * @param claim the new generation, if any row is another than before
     * @param rows corrected rows
     * @param notes which rows were not corrected, for people
     */
    record Result(
            String name,
            Optional<Claim> claim,
            int rows,
            List<String> notes,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Message> codedNotes) {
        Result {
            notes = List.copyOf(notes);
            codedNotes = Message.beside(codedNotes, notes);
        }

        Result(String name, Optional<Claim> claim, int rows, List<Message> notes) {
            this(name, claim, rows, Message.inEnglish(notes), notes);
        }
    }

    /**
     * Corrects rows; done again for the same correction, it gives the same result.
     *
     * @param sender in whose folder the correction is; the files of all others are unknown to it
     */
    List<Result> correct(Claim correction, Optional<Sender> sender, String name, List<Row> rows) throws IOException {
        String dataset = correction.unit().dataset();
        String id = "correction " + correction.unit().id();
        String fileId = history.idOf(dataset, name);
        Optional<Result> byEarlierRelease = commands.read(id, "corrected-" + fileId, Result.class);
        Optional<Result[]> before = commands.read(id, "versions-" + fileId, Result[].class);
        if (before.isPresent() || byEarlierRelease.isPresent()) {
            return before.map(Arrays::asList).orElse(byEarlierRelease.stream().toList());
        }
        List<Result> results = new ArrayList<>();
        Map<LedgerEntry, List<Row>> byEntry = new LinkedHashMap<>();
        for (List<Row> seen : rows.stream()
                .collect(Collectors.groupingBy(Row::generation, TreeMap::new, Collectors.toList()))
                .values()) {
            long generation = seen.get(0).generation();
            Optional<LedgerEntry> entry = files.correctable(dataset, fileId, Optional.of(generation))
                    .filter(found -> sender.isEmpty()
                            || found.sender()
                                    .filter(sender.get().allNames()::contains)
                                    .isPresent());
            if (entry.isPresent() && files.hasSameRecords(fileId, generation, entry.get())) {
                byEntry.computeIfAbsent(entry.get(), any -> new ArrayList<>()).addAll(seen);
            } else {
                results.add(new Result(
                        name,
                        Optional.empty(),
                        0,
                        List.of(
                                entry.isEmpty()
                                        ? Message.of("correction.unknown-file").with("file", name)
                                        : notTaken(seen.size(), name, Message.of("correction.outdated")))));
            }
        }
        for (Map.Entry<LedgerEntry, List<Row>> each : byEntry.entrySet()) {
            results.add(correct(correction, id, sender.map(Sender::name).orElse(""), each.getKey(), each.getValue()));
        }
        return List.of(commands.keep(id, "versions-" + fileId, results.toArray(Result[]::new), Result[].class));
    }

    private Result correct(Claim correction, String id, String by, LedgerEntry entry, List<Row> rows)
            throws IOException {
        String name = entry.file().name();
        List<Message> notes = new ArrayList<>();
        Map<Long, Map<String, String>> changed = changed(entry, rows, notes);
        if (changed.isEmpty()) {
            return new Result(name, Optional.empty(), 0, notes);
        }
        Corrections all = Corrections.read(hdfs, entry.corrections()).with(changed);

        String path = Layout.raw(correction.unit(), correction.date()) + "/corrections-"
                + FileRef.idOf(entry.file().key(), Json.text(changed)) + ".json";

        ClaimedFile from = correction.files().get(0);
        KeptCompanion kept = all.write(hdfs, path, from.file().name(), from.modified());
        try {
            Claim claim = new ReadAgain(hdfs, id).corrected(entry.file(), kept, by);
            if (!claim.reprocess()
                    .orElseThrow()
                    .corrections()
                    .map(KeptCompanion::sha256)
                    .equals(Optional.of(kept.sha256()))) {
                hdfs.delete(path); // the table has rows of this version under its former name too
                throw new RefusedException(Message.of("reprocess.busy").with("file", name));
            }
            return new Result(name, Optional.of(claim), changed.size(), notes);
        } catch (RefusedException e) {
            return new Result(name, Optional.empty(), 0, List.of(e.coded()));
        }
    }

    /** The rows that are among the file's rejected ones and have another text than before. */
    private Map<Long, Map<String, String>> changed(LedgerEntry entry, List<Row> rows, List<Message> notes)
            throws IOException {
        RejectedRecords rejects = RejectedRecords.of(hdfs, contracts, entry);
        Map<Long, Row> wanted = new TreeMap<>();
        rows.forEach(row -> wanted.put(row.row(), row));
        Map<Long, Map<String, String>> changed = new TreeMap<>();
        Set<String> charsets = new TreeSet<>();
        int[] others = new int[2];
        rejects.each(reject -> {
            Row row = wanted.remove(reject.why().row());
            if (row == null) {
                return;
            }
            Map<String, String> texts = texts(rejects.contract(), reject, row);
            if (texts.isEmpty()) {
                others[0]++;
            } else if (!Charset.forName(reject.context().dialect().charset())
                    .newEncoder()
                    .canEncode(String.join("", texts.values()))) {
                others[1]++;
                charsets.add(reject.context().dialect().charset());
            } else {
                changed.put(row.row(), texts);
            }
        });
        String name = entry.file().name();
        note(notes, others[0], name, Message.of("correction.unchanged"));
        note(notes, others[1], name, Message.of("correction.charset").with("charset", String.join(", ", charsets)));
        note(notes, wanted.size(), name, Message.of("correction.not-rejected"));

        return changed;
    }

    private static void note(List<Message> notes, int rows, String name, Message what) {
        if (rows > 0) {
            notes.add(notTaken(rows, name, what));
        }
    }

    private static Message notTaken(int rows, String name, Message why) {
        return Message.of("correction.not-taken")
                .with("file", name)
                .with("rows", rows)
                .with("why", why);
    }

    /** The row's texts by column; none if they are all as before. */
    private static Map<String, String> texts(DatasetContract contract, Reject reject, Row row) {
        Map<String, String> texts = new HashMap<>();
        boolean differs = false;
        for (int i = 0; i < reject.texts().size(); i++) {
            Column column = contract.columns().get(i);
            String old = reject.texts().get(i);
            String text = row.text(column.name(), old);
            differs |= !text.equals(old);
            texts.put(column.name(), text.equals(old) ? text : reject.cells().spelled(i, text));
        }
        return differs ? texts : Map.of();
    }
}
