package io.landfall.rows.export;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.storage.ResultParquet;
import io.landfall.rows.stored.OrderedRows;
import io.landfall.rows.stored.RowShape;
import io.landfall.totals.table.RowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;

/** The rejected rows of the files that count. Keys and SQL reject rows into further parts, so those of a file are sorted. */
public record JoinRejects(Hdfs hdfs, DatasetContract contract, List<CountingFile> files) implements JoinedRows {
    private static final int MAX_SORTED_ROWS = 50_000;
    private static final List<JoinedColumn> COLUMNS = List.of(
            text(JoinedColumn.FILE, JoinedColumn.FILE),
            new JoinedColumn("line", Types.optional(PrimitiveTypeName.INT64).named(JoinedColumn.LINE)),
            text("column", "Column"),
            text("value", "Value"),
            text("reason", "Reason"),
            text("raw", "Record"));

    private static JoinedColumn text(String name, String header) {
        LogicalTypeAnnotation text = LogicalTypeAnnotation.stringType();
        return new JoinedColumn(
                name, Types.optional(PrimitiveTypeName.BINARY).as(text).named(header));
    }

    @Override
    public List<JoinedColumn> columns() {
        return COLUMNS;
    }

    @Override
    public long write(OutputStream out) throws IOException {
        List<Type> types = List.copyOf(JoinedColumn.types(COLUMNS).values());
        ResultParquet parquet = new ResultParquet(new MessageType("rows", types), out);
        long count = copy(parquet);
        parquet.finish();
        return count;
    }

    /**
     * The rows that broke one rule first.
     *
     * @param file of the first of them; external text
     * @param text all that is wrong with that one; it has external text
     */
    public record Reason(long rows, String file, long line, String text) {}

    /** The most frequent first. Only files with a new reason are read. */
    public List<Reason> reasons() throws IOException {
        List<LedgerEntry> entries = files.stream().map(CountingFile::entry).toList();
        Map<String, Long> counts = new TreeMap<>();
        entries.forEach(entry -> entry.rejectsByRule().forEach((key, rows) -> counts.merge(key, rows, Long::sum)));
        if (counts.isEmpty()) {
            return List.of();
        }
        OrderedRows rows =
                new OrderedRows(hdfs, new RowShape(new RelationRules(contract)), entries, Part.Kind.QUARANTINE, MEMORY);
        Map<String, PrimitiveType> types = JoinedColumn.types(
                List.of(COLUMNS.get(1), text("column", "Column"), text("rule", "Rule"), text("reason", "Reason")));
        Map<String, Reason> first = new TreeMap<>();
        for (int file = 0; file < files.size(); file++) {
            String name = files.get(file).version().name();
            if (!first.keySet().containsAll(entries.get(file).rejectsByRule().keySet())) {
                rows.read(file, RowSet.ALL, types, (number, values) -> {
                    String key = values[1] + ":" + values[2];
                    long line = Objects.requireNonNull((Long) values[0]);
                    first.computeIfAbsent(
                            key,
                            any -> new Reason(counts.getOrDefault(key, 0L), name, line, String.valueOf(values[3])));
                });
            }
        }
        return first.values().stream()
                .sorted(Comparator.comparingLong(Reason::rows).reversed())
                .toList();
    }

    @Override
    public long copy(RowWriter writer) throws IOException {
        List<LedgerEntry> entries = files.stream().map(CountingFile::entry).toList();
        OrderedRows rows =
                new OrderedRows(hdfs, new RowShape(new RelationRules(contract)), entries, Part.Kind.QUARANTINE, MEMORY);
        Map<String, PrimitiveType> types = JoinedColumn.types(COLUMNS);
        long count = 0;
        for (int file = 0; file < files.size(); file++) {
            LongStream.Builder found = LongStream.builder();
            rows.read(file, RowSet.ALL, types, (number, values) -> found.add(number));
            long[] numbers = found.build().sorted().toArray();
            for (int from = 0; from < numbers.length; from += MAX_SORTED_ROWS) {
                long[] some = Arrays.copyOfRange(numbers, from, Math.min(numbers.length, from + MAX_SORTED_ROWS));
                Map<Long, Object[]> sorted = new TreeMap<>();
                rows.read(file, RowSet.of(some), types, sorted::put);
                for (Object[] values : sorted.values()) {
                    values[0] = files.get(file).version().name();
                    values[2] = contract.titleOf((String) values[2]);
                    writer.add(values);
                }
                count += sorted.size();
            }
        }
        return count;
    }
}
