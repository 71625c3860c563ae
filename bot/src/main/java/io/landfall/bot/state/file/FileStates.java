package io.landfall.bot.state.file;

import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.event.EventType;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.schedule.ArrivedFile;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the bot knows of files, one row a generation. */
public final class FileStates {
    private static final int MAX_WATCHED_AFTER_END = 100;
    private static final String CHANGING =
            "unusual, sender, stage, arrived_at, finished_at, listed_at, rows_read, rows_stored, rows_quarantined, body";
    private static final String KEEP = "insert into landed_file (file_key, file_id, dataset, name, " + CHANGING
            + ") values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) on conflict (file_key) do update set (" + CHANGING
            + ") = (" + CHANGING.replaceAll("\\w+", "excluded.$0") + ")";

    /**
     * What was finished since a moment.
     *
     * @param sealed files of which rows are stored
     * @param empty files that were sealed without a stored row
     */
    public record Totals(long sealed, long empty, long failed, long skipped, RowCounts rows) {}

    /** What is known of a generation. */
    public Optional<FileState> find(Transaction transaction, String fileKey) {
        return transaction.first("select body from landed_file where file_key = ?", FileStates::read, fileKey);
    }

    /** What is known of the generation that a pressed button names, if the person may see it. */
    public Optional<FileState> find(Transaction transaction, ButtonCall press) {
        return find(transaction, press.argument().split(":", 2)[0])
                .filter(known -> press.person().sees(known.file().dataset()));
    }

    /** The generation that stands for a file. */
    public Optional<FileState> current(Transaction transaction, String fileId) {
        return transaction.first("select body from landed_file where file_id = ? and newest", FileStates::read, fileId);
    }

    public Optional<FileRef> named(Transaction transaction, String fileKey) {
        return find(transaction, fileKey).map(FileState::file);
    }

    /** What is known of all generations of a file. */
    public List<FileState> generations(Transaction transaction, String fileId) {
        return transaction.query("select body from landed_file where file_id = ?", FileStates::read, fileId);
    }

    /** Whether its file had another content before. An answer also begins a generation, which is no new version to people. */
    public boolean isLaterVersion(Transaction transaction, FileState state) {
        FileRef file = state.file();
        return file.generation() > 1
                && generations(transaction, file.fileId()).stream()
                        .anyMatch(other -> other.file().generation() < file.generation() && other.differsFrom(state));
    }

    /** The files that wait, and the newest of those that did: a file that is moved back has no new event. */
    public List<FileState> waitingOrJustEnded(Transaction transaction) {
        return transaction.query(
                "select body from landed_file where stage = 'WAITING' union all"
                        + " (select body from landed_file where stage = 'WAIT_ENDED' order by seq desc limit ?)",
                FileStates::read,
                MAX_WATCHED_AFTER_END);
    }

    /** Names with this beginning of the files of a dataset that arrived since a moment. */
    public List<String> arrivedNames(Transaction transaction, String dataset, String beginning, Instant since) {
        return transaction.query(
                "select name from landed_file where dataset = ? and arrived_at >= ? and starts_with(name, ?)",
                row -> row.getString(1),
                dataset,
                since,
                beginning);
    }

    /** Keeps what is known. {@link FileLists#update} must follow. */
    public void keep(Transaction transaction, FileState state) {
        FileRef file = state.file();
        RowCounts rows = state.rows().orElse(RowCounts.NONE);
        transaction.update(
                KEEP,
                file.key(),
                file.fileId(),
                file.dataset(),
                file.name(),
                state.is(FileStatus.AMBER),
                state.sender(),
                state.standing(),
                state.time(EventType.FILE_ARRIVED),
                state.finishedAt(),
                state.arrivedAt().orElse(Instant.EPOCH),
                rows.read(),
                rows.stored(),
                rows.quarantined(),
                Json.text(state));
    }

    private static String among(List<String> datasets) {
        String places = String.join(", ", Collections.nCopies(datasets.size(), "?"));
        return " and" + Datasets.NOT_DELETED + (datasets.isEmpty() ? "" : "and dataset in (" + places + ")");
    }

    /**
     * A group of files by their time, newest first.
     *
     * @param datasets of these files; empty for all
     */
    public List<FileState> newest(Transaction transaction, FileGroup group, List<String> datasets, int from, int most) {
        return transaction.query(
                "select body from landed_file where " + group.column() + among(datasets) + FileLists.ORDER
                        + " offset ? rows fetch next ? rows only",
                FileStates::read,
                Stream.concat(datasets.stream(), Stream.of(from, most)).toArray());
    }

    /** How many files each group of each dataset has. */
    public Map<String, Map<FileGroup, Integer>> counts(Transaction transaction) {
        Map<String, Map<FileGroup, Integer>> counts = new TreeMap<>();
        transaction
                .query(
                        "select * from file_count where in_all > 0 and" + Datasets.NOT_DELETED,
                        row -> Map.entry(row.getString("dataset"), counts(row)))
                .forEach(dataset -> counts.put(dataset.getKey(), dataset.getValue()));
        return counts;
    }

    private static Map<FileGroup, Integer> counts(ResultSet row) throws SQLException {
        Map<FileGroup, Integer> counts = new EnumMap<>(FileGroup.class);
        for (FileGroup group : FileGroup.values()) {
            counts.put(group, row.getInt(group.column()));
        }
        return counts;
    }

    /** Number of the files of some datasets, or of all. */
    public int count(Transaction transaction, List<String> datasets) {
        return transaction
                .first(
                        "select count(*) from landed_file where in_all" + among(datasets),
                        row -> row.getInt(1),
                        datasets.toArray())
                .orElse(0);
    }

    /** Files that are neither sealed nor failed, by the key of the text for what is done with them now. */
    public Map<String, Integer> inFlight(Transaction transaction) {
        Map<String, Integer> counts = new TreeMap<>();
        count(transaction, counts, FileState.WAITING, "doing." + FileState.WAITING);
        count(transaction, counts, FileState.ASKING, "doing." + FileState.ASKING);
        for (FileStage stage : FileStage.values()) {
            if (stage != FileStage.SEALED) {
                count(transaction, counts, stage.name(), stage.doing());
            }
        }
        return counts;
    }

    /** The ids of the files of a dataset that the job is working on. */
    public Set<String> inWork(Transaction transaction, String dataset) {
        return Set.copyOf(transaction.query(
                "select file_id from landed_file where dataset = ? and stage = any(?)",
                row -> row.getString(1),
                dataset,
                Stream.of(FileStage.values())
                        .filter(stage -> stage != FileStage.SEALED)
                        .map(FileStage::name)
                        .toArray(String[]::new)));
    }

    private static void count(Transaction transaction, Map<String, Integer> counts, String standing, String words) {
        int files = transaction
                .first(
                        "select count(*) from landed_file where stage = ? and" + Datasets.NOT_DELETED,
                        row -> row.getInt(1),
                        standing)
                .orElse(0);
        if (files > 0) {
            counts.put(words, files);
        }
    }

    /** The files of a dataset whose rows count, as they arrived since a moment. */
    public List<ArrivedFile> stored(Transaction transaction, String dataset, Instant since) {
        return transaction.query(
                "select name, arrived_at from landed_file stored where dataset = ? and stage in ('SEALED', 'REPLACED') and arrived_at >= ?"
                        + " and exists (select 1 from landed_file where file_id = stored.file_id and stage = 'SEALED')",
                row -> new ArrivedFile(
                        row.getString("name"),
                        Transaction.instant(row, "arrived_at").orElseThrow()),
                dataset,
                since);
    }

    /** When the newest file of a dataset was found to be complete. */
    public Optional<Instant> lastArrival(Transaction transaction, String dataset) {
        return transaction
                .query(
                        "select max(arrived_at) as arrived from landed_file where dataset = ?",
                        row -> Transaction.instant(row, "arrived"),
                        dataset)
                .get(0);
    }

    /** When the rows of a known file of a dataset last changed since a moment; empty while others are stored anew. */
    public Optional<Instant> newestChange(Transaction transaction, String dataset, Instant since) {
        List<Object> working = new ArrayList<>(List.of(dataset));
        Stream.of(FileStage.values())
                .filter(stage -> stage != FileStage.SEALED)
                .map(Enum::name)
                .forEach(working::add);
        String stages = String.join(", ", Collections.nCopies(working.size() - 1, "?"));
        return transaction.exists(
                        "select 1 from landed_file where dataset = ? and file_key not like '%-g1' and stage in ("
                                + stages + ")",
                        working.toArray())
                ? Optional.empty()
                : transaction
                        .query(
                                "select greatest(max(finished_at), (select revised_at from file_count where dataset = ? and revised_at > ?)) as changed"
                                        + " from landed_file where dataset = ? and stage = 'SEALED' and finished_at > ? and file_key not like '%-g1'",
                                row -> Transaction.instant(row, "changed"), dataset, since, dataset, since)
                        .get(0);
    }

    /** What was finished since then. */
    public Totals finishedSince(Transaction transaction, Instant since) {
        return transaction
                .first(
                        "select coalesce(sum(case when stage = 'SEALED' and rows_stored > 0 then 1 else 0 end), 0)"
                                + " as sealed,"
                                + " coalesce(sum(case when stage = 'SEALED' and rows_stored = 0 then 1 else 0 end), 0)"
                                + " as nothing_stored,"
                                + " coalesce(sum(case when stage = 'FAILED' then 1 else 0 end), 0) as failed,"
                                + " coalesce(sum(case when stage = 'SKIPPED' then 1 else 0 end), 0) as skipped,"
                                + " coalesce(sum(rows_read), 0) as was_read,"
                                + " coalesce(sum(rows_stored), 0) as stored,"
                                + " coalesce(sum(rows_quarantined), 0) as quarantined"
                                + " from landed_file where finished_at >= ? and" + Datasets.NOT_DELETED,
                        FileStates::totals,
                        since)
                .orElseThrow();
    }

    private static Totals totals(ResultSet row) throws SQLException {
        return new Totals(
                row.getLong("sealed"),
                row.getLong("nothing_stored"),
                row.getLong("failed"),
                row.getLong("skipped"),
                new RowCounts(row.getLong("was_read"), row.getLong("stored"), row.getLong("quarantined"), 0));
    }

    public static FileState read(ResultSet row) throws SQLException {
        return Json.read(row.getString("body"), FileState.class);
    }
}
