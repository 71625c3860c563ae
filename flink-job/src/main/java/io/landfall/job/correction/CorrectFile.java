package io.landfall.job.correction;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.engine.correction.Reject;
import io.landfall.engine.correction.RejectedRecords;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.engine.manifest.Corrections;
import io.landfall.job.correction.CorrectedTable.Row;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.claim.ReprocessFile;
import io.landfall.job.landing.claim.ReprocessFile.NotPossibleException;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Corrects the rejected rows of one file: claims a new generation of it, which reads them in place of the old ones. */
final class CorrectFile {
    private final Hdfs hdfs;
    private final FileHistory history;
    private final CommandLog commands;
    private final ReprocessFile reprocess;
    private final PinnedContracts contracts;

    CorrectFile(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.commands = new CommandLog(hdfs);
        this.reprocess = new ReprocessFile(hdfs);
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
    Result correct(Claim correction, Optional<String> sender, String name, List<Row> rows) throws IOException {
        String dataset = correction.unit().dataset();
        String id = "correction " + correction.unit().id();
        String fileId = history.idOf(dataset, name);
        Optional<Result> before = commands.read(id, "corrected-" + fileId, Result.class);
        if (before.isPresent()) {
            return before.get();
        }
        FileHistory.OfFile known = history.of(dataset, fileId);
        Optional<LedgerEntry> counting = known.correctable()
                .filter(entry -> known.hasSameRecords(rows.get(0).generation(), entry))
                .or(known::newestSealed)
                .filter(entry -> sender.isEmpty() || sender.equals(entry.sender()));
        Result result = counting.isEmpty()
                ? new Result(
                        name,
                        Optional.empty(),
                        0,
                        List.of(Message.of("correction.unknown-file").with("file", name)))
                : correct(correction, id, counting.get(), rows);
        return commands.keep(id, "corrected-" + fileId, result, Result.class);
    }

    private Result correct(Claim correction, String id, LedgerEntry entry, List<Row> rows) throws IOException {
        String name = entry.file().name();
        List<Message> notes = new ArrayList<>();
        Map<Long, Map<String, String>> changed = changed(entry, rows, notes);
        if (changed.isEmpty()) {
            return new Result(name, Optional.empty(), 0, notes);
        }
        Corrections all = Corrections.read(hdfs, entry.corrections()).with(changed);

        String path = Layout.raw(correction.unit(), correction.date()) + "/corrections-"
                + entry.file().fileId() + ".json";

        ClaimedFile from = correction.files().get(0);
        KeptCompanion kept = all.write(hdfs, path, from.file().name(), from.modified());
        try {
            Claim claim = reprocess.claimCorrected(entry.file(), id, kept);
            return new Result(name, Optional.of(claim), changed.size(), notes);
        } catch (NotPossibleException e) {
            return new Result(name, Optional.empty(), 0, List.of(e.coded()));
        }
    }

    /** The rows that are among the file's rejected ones and have another text than before. */
    private Map<Long, Map<String, String>> changed(LedgerEntry entry, List<Row> rows, List<Message> notes)
            throws IOException {
        RejectedRecords rejects = RejectedRecords.of(hdfs, contracts, entry);
        Map<Long, Row> wanted = new TreeMap<>();
        int ofOtherContent = 0;
        Map<Integer, Boolean> sameContent = new HashMap<>();
        FileHistory.OfFile known =
                history.of(entry.file().dataset(), entry.file().fileId());
        for (Row row : rows) {
            if (sameContent.computeIfAbsent(row.generation(), generation -> known.hasSameRecords(generation, entry))) {
                wanted.put(row.row(), row);
            } else {
                ofOtherContent++;
            }
        }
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
        note(notes, ofOtherContent, name, Message.of("correction.outdated"));
        return changed;
    }

    private static void note(List<Message> notes, int rows, String name, Message what) {
        if (rows > 0) {
            notes.add(Message.of("correction.not-taken")
                    .with("file", name)
                    .with("rows", rows)
                    .with("why", what));
        }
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
