package io.landfall.drafting.trial;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.preprocessing.Preprocessing;
import io.landfall.rows.storage.ReadValues;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a contract makes of each row of a file: rejected with a reason, or stored with values, of which a hash is kept. */
final class StoredRows {
    private static final long NOT_STORED = 0;
    private static final long MISSING = 0x6D697373L;
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    private long[] hashes = new long[1024];
    private long rows;
    private final Map<Long, RejectedRow> rejected = new HashMap<>();

    private StoredRows() {}

    /**
     * Runs validation and preprocessing.
     *
     * @param compared names of the columns whose values matter
     */
    static StoredRows of(
            DatasetContract contract, SourceFile file, LandedFile landed, List<String> compared, SqlTrial sql)
            throws IOException {
        StoredRows result = new StoredRows();
        if (contract.sql().isPresent()) {
            return sql.run(
                    contract,
                    file,
                    landed,
                    Corrections.NONE,
                    result::addRejected,
                    result::addRejected,
                    (files, parts, any) -> {
                        ReadValues.each(files, parts, (row, column, value) -> {
                            int order = compared.indexOf(column);
                            if (order >= 0) {
                                result.add(row, value.map(StoredRows::hash).orElse(MISSING), order + 1L);
                            }
                        });
                        return result;
                    });
        }
        List<Column> columns = contract.columns();
        Preprocessing preprocessing = new Preprocessing();
        ContractTrial.validate(contract, file, landed, validated -> {
            result.addRejected(validated);
            TypedBatch batch = preprocessing.apply(validated);
            for (int column = 0; column < columns.size(); column++) {
                int order = compared.indexOf(columns.get(column).name());
                if (order >= 0) {
                    result.add(batch, batch.column(column), columns.get(column).type(), order + 1L);
                }
            }
        });
        return result;
    }

    private void addRejected(TypedBatch validated) {
        rows += validated.rowsRead();
        validated.rejected().forEach(this::addRejected);
    }

    private void addRejected(RejectedRow row) {
        rejected.put(row.row(), row);
    }

    private void add(TypedBatch batch, ColumnVector column, ColumnType type, long order) {
        for (int n = 0; n < batch.selected(); n++) {
            int row = batch.selectedRow(n);
            add(batch.rowNumber(row), column.isMissing(row) ? MISSING : hash(column, type, row), order);
        }
    }

    private void add(long row, long value, long order) {
        int number = Math.toIntExact(row);
        if (number >= hashes.length) {
            hashes = Arrays.copyOf(hashes, Math.max(number + 1, hashes.length * 2));
        }
        hashes[number] += Long.rotateLeft(value * FACTOR, (int) order) * (2 * order + 1) | 1;
    }

    private static long hash(Object value) {
        if (value instanceof Double number) {
            return Double.doubleToLongBits(number);
        }
        byte[] text = value.toString().getBytes(StandardCharsets.UTF_8);
        return hash(text, 0, text.length);
    }

    /** Numbers of different types have the same hash if they are equal. */
    private static long hash(ColumnVector column, ColumnType type, int row) {
        if (column instanceof ColumnVector.Doubles doubles) {
            return Double.doubleToLongBits(doubles.value(row));
        }
        if (column instanceof ColumnVector.Longs longs) {
            int scale = type instanceof ColumnType.Decimal decimal ? decimal.scale() : 0;
            return Double.doubleToLongBits(longs.value(row) / Math.pow(10, scale));
        }
        ColumnVector.Texts texts = (ColumnVector.Texts) column;
        return hash(texts.bytes(), texts.start(row), texts.length(row));
    }

    private static long hash(byte[] text, int start, int length) {
        long hash = 7;
        for (int i = start; i < start + length; i++) {
            hash = hash * 31 + text[i];
        }
        return hash;
    }

    long rows() {
        return rows;
    }

    /** Rejected rows by their number. */
    Map<Long, RejectedRow> rejected() {
        return rejected;
    }

    /** Whether both store a row, with other values. */
    boolean differs(StoredRows other, int row) {
        long mine = row < hashes.length ? hashes[row] : NOT_STORED;
        long its = row < other.hashes.length ? other.hashes[row] : NOT_STORED;
        return mine != NOT_STORED && its != NOT_STORED && mine != its;
    }
}
