package io.landfall.bot.state.file;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.layout.FileRef;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How far a backlog is: many files of one dataset that came together. Each file is counted once, by its newest generation in it.
 *
 * @param stored those of which rows count, amber ones too
 * @param working those on their way
 * @param waiting those that are not taken yet, such as for want of a contract
 * @param asking those that wait for an answer
 * @param replaced those whose rows other files have replaced
 * @param attention those that someone should look at, for whatever reason
 * @param rowsStored of the files that count
 * @param rowsRejected of the files that count
 */
public record DigestFiles(
        String key,
        String dataset,
        long all,
        long stored,
        long amber,
        long working,
        long waiting,
        long asking,
        long failed,
        long replaced,
        long attention,
        long rowsStored,
        long rowsRejected) {
    private static final String FILES =
            " from (select distinct on (file_id) file_id, file_key, name, stage, unusual, in_stored,"
                    + " in_working, in_attention, rows_stored, rows_quarantined from first_seen join landed_file using (file_key)"
                    + " where digest_key = ? and stage not in ('WENT_ON', 'WAIT_ENDED') order by file_id, seq desc) files";

    /** Failures of one reason. */
    public record Failures(long count, FileState first) {}

    /** A backlog on the page. Its files are done when the history has them, from which the totals come too. */
    public record Progress(DigestFiles files, long done) {}

    /** Counts the files of a backlog. */
    public static DigestFiles read(Transaction transaction, String key, String dataset) {
        return transaction
                .first(
                        "select count(*) as files, count(*) filter (where in_stored) as stored,"
                                + " count(*) filter (where in_stored and unusual) as amber,"
                                + " count(*) filter (where in_working) as working,"
                                + " count(*) filter (where stage = 'WAITING') as waiting,"
                                + " count(*) filter (where stage = 'ASKING') as asking,"
                                + " count(*) filter (where stage = 'FAILED') as failed,"
                                + " count(*) filter (where stage = 'REPLACED') as replaced,"
                                + " count(*) filter (where in_attention) as attention,"
                                + " coalesce(sum(rows_stored) filter (where in_stored), 0) as rows_stored,"
                                + " coalesce(sum(rows_quarantined) filter (where in_stored), 0) as rows_rejected"
                                + FILES,
                        row -> new DigestFiles(
                                key,
                                dataset,
                                row.getLong("files"),
                                row.getLong("stored"),
                                row.getLong("amber"),
                                row.getLong("working"),
                                row.getLong("waiting"),
                                row.getLong("asking"),
                                row.getLong("failed"),
                                row.getLong("replaced"),
                                row.getLong("attention"),
                                row.getLong("rows_stored"),
                                row.getLong("rows_rejected")),
                        key)
                .orElseThrow();
    }

    /** The backlogs of some datasets that have files on their way, the oldest first. */
    public static List<Progress> inProgress(
            Transaction transaction, Predicate<String> datasets, Predicate<FileRef> isDone) {
        record Busy(String key, String dataset) {}
        return transaction
                .query(
                        "select digest_key, dataset from digest where busy and dataset is not null and"
                                + Datasets.NOT_DELETED + "order by began_at",
                        row -> new Busy(row.getString(1), row.getString(2)))
                .stream()
                .filter(busy -> datasets.test(busy.dataset()))
                .map(busy -> read(transaction, busy.key(), busy.dataset()))
                .flatMap(files -> files.progress(transaction, isDone).stream())
                .toList();
    }

    private Optional<Progress> progress(Transaction transaction, Predicate<FileRef> isDone) {
        List<FileRef> listed = transaction.query(
                "select file_id, split_part(file_key, '-g', 2)::int, name" + FILES + " where in_working",
                row -> new FileRef(dataset, row.getString(1), row.getInt(2), row.getString(3)),
                key);
        long left = listed.stream().filter(isDone.negate()).count();
        return left == 0 ? Optional.empty() : Optional.of(new Progress(this, all - waiting - left));
    }

    /** Those that have come to an end, or to a question. */
    public long done() {
        return all - working - waiting;
    }

    /** Copies, withdrawn files and the like. */
    public long skipped() {
        return done() - stored - asking - failed - replaced;
    }

    /** The first files by name that wait to be taken. */
    public List<FileState> firstWaiting(Transaction transaction, int max) {
        return first(transaction, "stage = 'WAITING'", max);
    }

    /** The first files by name that count, but that someone should look at; amber ones come first. */
    public List<FileState> firstToCheck(Transaction transaction, int max) {
        return first(transaction, "in_stored and in_attention", max);
    }

    /** The files that count and have the verdict of a run, by name. */
    public List<FileState> runs(Transaction transaction) {
        return transaction.query(
                "select body" + FILES + " join landed_file using (file_key) where files.in_stored"
                        + " and body like '%\"code\":\"verdict.%' order by files.name",
                FileStates::read,
                key);
    }

    private List<FileState> first(Transaction transaction, String condition, int max) {
        return transaction.query(
                "select (select body from landed_file where file_key = files.file_key) as body" + FILES + " where "
                        + condition + " order by unusual desc, name limit ?",
                FileStates::read,
                key,
                max);
    }

    /** The failures that need a person, the most frequent reason first. */
    public List<Failures> failures(Transaction transaction, int max) {
        return transaction.query(
                "select count(*) as files, (array_agg(body order by files.name))[1] as body" + FILES
                        + " join landed_file using (file_key) where files.stage = 'FAILED' and files.in_attention"
                        + " group by substring(body from '\"reason\":\"([a-z-]+)\"')"
                        + " order by files desc, min(files.name) limit ?",
                row -> new Failures(row.getLong("files"), FileStates.read(row)),
                key,
                max);
    }
}
