package io.landfall.bot.state.file;

import io.landfall.bot.control.OwnCommands;
import io.landfall.bot.control.OwnCommands.Result;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The files that need a person, and {@code dismiss}, which takes one off that list until its state changes. */
public final class Attention implements OwnCommands.Handler {

    private final Datasets datasets;

    public Attention(Datasets datasets) {
        this.datasets = datasets;
    }

    /** The files of a dataset that need attention, the newest first. Those that only have rejected rows follow, by their number. */
    public List<FileView> first(Transaction transaction, String dataset, int most) {
        return views(transaction.query(
                "select body from landed_file where dataset = ? and in_attention order by case when in_stored and not unusual"
                        + " then nullif(rows_quarantined, 0) end desc nulls first, listed_at desc, name desc limit ?",
                FileStates::read,
                dataset,
                most));
    }

    /** How many files of a dataset need attention. */
    public int count(Transaction transaction, String dataset) {
        return transaction
                .first("select in_attention from file_count where dataset = ?", row -> row.getInt(1), dataset)
                .orElse(0);
    }

    /** The newest stored files of a dataset whose sender is not known, unless they were dismissed. */
    public List<FileView> withoutSender(Transaction transaction, String dataset, int most) {
        return views(transaction.query(
                "select body from landed_file where dataset = ? and in_stored and sender is null and dismissed_in is distinct from stage"
                        + FileLists.ORDER + " limit ?",
                FileStates::read,
                dataset,
                most));
    }

    /** How many files of a dataset are amber. */
    public static long unusual(Transaction transaction, String dataset) {
        return transaction
                .first(
                        "select count(*) from landed_file where dataset = ? and unusual and in_stored",
                        row -> row.getLong(1),
                        dataset)
                .orElseThrow();
    }

    /** The first files by name that count with a warning or a question. */
    public static List<FileState> amber(Transaction transaction, String dataset, int max) {
        return transaction.query(
                "select body from landed_file where dataset = ? and unusual and in_stored order by name limit ?",
                FileStates::read,
                dataset,
                max);
    }

    /** How many files of a dataset wait in the inbox. */
    public static long waiting(Transaction transaction, String dataset) {
        return transaction
                .first(
                        "select count(*) from landed_file where dataset = ? and in_attention and stage = 'WAITING'",
                        row -> row.getLong(1),
                        dataset)
                .orElseThrow();
    }

    /** The newest files that were dismissed while they are amber or wait for an answer. Hiding is not confirming. */
    public List<FileView> undecided(Transaction transaction, String dataset, int most) {
        return views(transaction.query(
                "select body from dismissal join landed_file using (file_key) where dataset = ? and dismissed_in = stage and (unusual or stage = 'ASKING')"
                        + FileLists.ORDER + " limit ?",
                FileStates::read,
                dataset,
                most));
    }

    /** What a dismissal is about; it ends when this changes. */
    static String reason(FileState state) {
        return state.standing()
                + state.doubt().map(doubt -> " " + doubt.scope()).orElse("")
                + (state.gaps().isEmpty() ? "" : " gap");
    }

    private List<FileView> views(List<FileState> states) {
        return states.stream().map(state -> FileView.of(state, datasets)).toList();
    }

    /** For those of some files that need attention or were dismissed, whether they were dismissed; by their keys. */
    public static Map<String, Boolean> dismissals(Transaction transaction, List<FileRef> files) {
        Object keys = files.stream().map(FileRef::key).toArray(String[]::new);
        return transaction
                .query(
                        "select file_key, not in_attention from landed_file where file_key = any(?) and (in_attention or dismissed_in = stage)",
                        row -> Map.entry(row.getString(1), row.getBoolean(2)),
                        keys)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public Result execute(Transaction transaction, Request request) {
        String dataset = request.get(Argument.DATASET);
        String fileId = request.get(Argument.FILE_ID);
        boolean undoes = request.find(Argument.UNDO).orElse(false);
        List<FileState> listed = transaction.query(
                "select body from landed_file where dataset = ? and file_id = ? and (newest or in_attention or dismissed_in is not null)",
                FileStates::read,
                dataset,
                fileId);
        Optional<FileRef> file = listed.stream().findFirst().map(FileState::file);
        if (file.isEmpty()) {
            return Result.refused(Message.of("reprocess.unknown-file")
                    .with("dataset", dataset)
                    .with("fileId", fileId));
        }
        for (FileState state : listed) {
            transaction.update(
                    "delete from dismissal where file_key = ?", state.file().key());
            if (!undoes) {
                transaction.update(
                        "insert into dismissal values (?, ?)", state.file().key(), reason(state));
            }
        }
        FileLists.update(transaction, fileId);
        return Result.done(
                undoes
                        ? Message.of("sender.undismissed")
                                .with("file", file.get().name())
                        : Message.of("sender.dismissed").with("file", file.get().name()));
    }
}
