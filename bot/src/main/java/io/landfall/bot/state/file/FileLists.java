package io.landfall.bot.state.file;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.layout.FileRef;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps which lists the generations of a file are in, and the length of each list, so that no page reads all files. */
public final class FileLists {
    /** The order of all lists, the newest first. It does not depend on when the bot learned of a file. */
    static final String ORDER = " order by listed_at desc, name desc, length(file_key) desc, file_key desc";

    private FileLists() {}

    private record Marks(boolean newest, boolean dismissed, Set<FileGroup> groups) {}

    private record Row(FileState state, String dismissal, Marks marks) {}

    /** Call it after a change of a file's generations or dismissals. */
    public static void update(Transaction transaction, String fileId) {
        List<Row> rows = rows(transaction, fileId);
        int newest = rows.stream()
                .map(Row::state)
                .filter(state -> state.waitEnd().isEmpty() && !state.wentOn() && !state.is(Verdict.Role.EARLIER))
                .mapToInt(state -> state.file().generation())
                .max()
                .orElse(0);
        for (Row row : rows) {
            boolean isNewest = row.state().file().generation() == newest;
            boolean isDismissed = row.dismissal().equals(Attention.reason(row.state()));
            mark(
                    transaction,
                    row,
                    new Marks(
                            isNewest,
                            isDismissed,
                            Stream.of(FileGroup.values())
                                    .filter(group -> group.has(row.state(), isNewest)
                                            && !(isDismissed && group == FileGroup.ATTENTION))
                                    .collect(Collectors.toSet())));
        }
    }

    /** Forgets a generation. */
    public static void remove(Transaction transaction, FileRef file) {
        rows(transaction, file.fileId()).stream()
                .filter(row -> row.state().file().generation() == file.generation())
                .forEach(row -> mark(transaction, row, new Marks(false, false, Set.of())));
        transaction.update("delete from landed_file where file_key = ?", file.key());
        transaction.update("delete from asking_file where file_key = ?", file.key());
    }

    public static void recount(Transaction transaction, String dataset) {
        transaction.update(
                "insert into file_count select ?, " + each("count(*) filter (where #)")
                        + " from landed_file where dataset = ? on conflict (dataset) do update set "
                        + each("# = excluded.#"),
                dataset,
                dataset);
    }

    private static void mark(Transaction transaction, Row row, Marks now) {
        if (now.equals(row.marks())) {
            return;
        }
        FileRef file = row.state().file();
        List<Object> marks = new ArrayList<>(List.of(now.newest(), now.dismissed()));
        List<Object> differences = new ArrayList<>(List.of(file.dataset()));
        for (FileGroup group : FileGroup.values()) {
            marks.add(now.groups().contains(group));
            differences.add((now.groups().contains(group) ? 1 : 0)
                    - (row.marks().groups().contains(group) ? 1 : 0));
        }
        marks.add(file.key());
        transaction.update(
                "update landed_file set newest = ?, dismissed_in = case when ? then stage end, " + each("# = ?")
                        + " where file_key = ?",
                marks.toArray());
        transaction.update(
                "insert into file_count values (?, ?, ?, ?, ?) on conflict (dataset) do update set "
                        + each("# = file_count.# + excluded.#"),
                differences.toArray());
    }

    private static String each(String pattern) {
        return Stream.of(FileGroup.values())
                .map(group -> pattern.replace("#", group.column()))
                .collect(Collectors.joining(", "));
    }

    private static List<Row> rows(Transaction transaction, String fileId) {
        return transaction.query(
                "select * from landed_file left join dismissal using (file_key) where file_id = ?",
                FileLists::read,
                fileId);
    }

    private static Row read(ResultSet row) throws SQLException {
        Set<FileGroup> groups = EnumSet.noneOf(FileGroup.class);
        for (FileGroup group : FileGroup.values()) {
            if (row.getBoolean(group.column())) {
                groups.add(group);
            }
        }
        return new Row(
                FileStates.read(row),
                Transaction.text(row, "reason").orElse(""),
                new Marks(
                        row.getBoolean("newest"),
                        Transaction.text(row, "dismissed_in").isPresent(),
                        groups));
    }
}
