package io.landfall.drafting.column;

import io.landfall.audit.folder.JoinAudit;
import io.landfall.audit.folder.JoinAudit.Verdict;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.format.record.Row;
import io.landfall.reading.header.HeaderHistory.Spelling;
import io.landfall.reading.row.HeaderKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hands the tables before and after a change of headers to the {@link JoinAudit}. */
public final class JudgedJoins {
    private static final int MAX_ROWS = 500;
    private static final int MAX_CELLS = 20_000;

    private final List<FileSample.Table> tables;
    private final Map<List<Integer>, JoinAudit> audits = new HashMap<>();

    /** Takes the tables that spellings know by their indexes. */
    JudgedJoins(List<FileSample.Table> tables) {
        this.tables = tables;
    }

    /** Compares the last table with one header and the first with the other, if possible such as have rows. */
    Verdict of(Spelling earlier, Spelling later) {
        int last = last(earlier);
        int next = withRows(later).get(0);
        return audit(last, next).judge(field(earlier, last), field(later, next));
    }

    /** See {@link JoinAudit#hasManyNewColumns}. */
    boolean isAmongMany(Spelling earlier, Spelling later) {
        return audit(last(earlier), withRows(later).get(0)).hasManyNewColumns();
    }

    /** Whether its first table has a header several times. */
    boolean isRepeated(Spelling spelling) {
        return fields(spelling, spelling.files().get(0)).size() > 1;
    }

    private JoinAudit audit(int last, int next) {
        return audits.computeIfAbsent(List.of(last, next), any -> audit(tables.get(last), tables.get(next)));
    }

    private int last(Spelling spelling) {
        List<Integer> filled = withRows(spelling);
        return filled.get(filled.size() - 1);
    }

    private List<Integer> withRows(Spelling spelling) {
        List<Integer> filled = spelling.files().stream()
                .filter(table -> !tables.get(table).rows().head().isEmpty())
                .toList();
        return filled.isEmpty() ? spelling.files() : filled;
    }

    /** A table may have a header several times. */
    private int field(Spelling spelling, int table) {
        int occurrence = fields(spelling, spelling.files().get(0)).indexOf(spelling.field());
        return fields(spelling, table).get(occurrence);
    }

    private List<Integer> fields(Spelling spelling, int table) {
        List<ColumnProfile> columns = tables.get(table).columns();
        String key = HeaderKey.of(spelling.header());
        return IntStream.range(0, columns.size())
                .filter(field -> HeaderKey.of(columns.get(field).header).equals(key))
                .boxed()
                .toList();
    }

    public static JoinAudit audit(FileSample.Table before, FileSample.Table after) {
        return new JoinAudit(cells(before), cells(after), own(before, after), own(after, before));
    }

    private static List<List<String>> cells(FileSample.Table table) {
        List<Row> rows = table.rows().head().stream()
                .limit(Math.min(
                        MAX_ROWS, MAX_CELLS / Math.max(1, table.columns().size())))
                .toList();
        return table.columns().stream()
                .map(column -> rows.stream()
                        .map(row -> column.field < 0 ? "" : row.text(column.field))
                        .toList())
                .toList();
    }

    /** The fields whose headers another table lacks. */
    private static Set<Integer> own(FileSample.Table table, FileSample.Table other) {
        Set<String> keys = other.columns().stream()
                .map(column -> HeaderKey.of(column.header))
                .collect(Collectors.toSet());
        return IntStream.range(0, table.columns().size())
                .filter(field -> !keys.contains(HeaderKey.of(table.columns().get(field).header)))
                .boxed()
                .collect(Collectors.toSet());
    }
}
