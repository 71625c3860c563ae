package io.landfall.engine.inspection;

import io.landfall.contract.dataset.ArrivalRules.Duplicates;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Mode;
import io.landfall.engine.hdfs.Hashes;
import io.landfall.engine.manifest.Inspection;
import io.landfall.engine.manifest.LandedFile;
import io.landfall.engine.parsing.BatchPool;
import io.landfall.engine.parsing.LocalRows;
import io.landfall.engine.validation.ColumnVector;
import io.landfall.engine.validation.TypedBatch;
import io.landfall.engine.validation.Validation;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * Hashes the number of a file's rows and the typed values of its first rows, so that the format does not matter. Rejected rows,
 * missing values and values from the names of files and sheets are left out.
 */
public final class RowDigest {
    private static final int MAX_ROWS = 1_000;

    /** Leaves nine digits of a floating-point number: a workbook has 15 where a text may have 17. */
    private static final int DROPPED_BITS = 22;

    /** Compiling the rules costs more than reading a small file. */
    private static final Queue<RowDigest> IDLE = new ArrayBlockingQueue<>(8);

    private final Validation validation = new Validation();
    private final BatchPool pool = new BatchPool();
    private final MessageDigest digest = Hashes.digest("SHA-256");
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);
    private boolean hasValues;

    private RowDigest() {}

    /** The inspection with a digest, if the contract asks about repeated rows and one of the first rows is valid. */
    public static Inspection added(Inspection found, DatasetContract contract, Original original) throws IOException {
        if (contract.reading().mode() != Mode.ASK || contract.arrival().duplicates() != Duplicates.SKIP) {
            return found;
        }
        RowDigest rows = Objects.requireNonNullElseGet(IDLE.poll(), RowDigest::new);
        String digest;
        try {
            digest = rows.read(Previews.anonymous(original, found, found.ranges()), contract, original);
        } catch (UnreadableFileException e) {
            return found; // processing reports it
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        if (original.length() < SampledText.BLOCK) {
            IDLE.offer(rows);
        }
        return found.withRowDigest(digest);
    }

    private String read(LandedFile file, DatasetContract contract, Original original) throws IOException {
        hasValues = false;
        digest.reset();
        add(file.ranges().stream().mapToLong(RecordRange::rows).sum());
        LocalRows.readWhile(file, Previews.ofContentAlone(contract), original, pool, batch -> {
            TypedBatch typed = validation.validate(batch);
            for (int n = 0; n < typed.selected() && typed.rowNumber(typed.selectedRow(n)) <= MAX_ROWS; n++) {
                addRow(typed, typed.selectedRow(n), contract.columns());
            }
            return batch.firstRow() + batch.rows() <= MAX_ROWS;
        });
        return hasValues ? Hashes.hex(digest) : "";
    }

    private void addRow(TypedBatch batch, int row, List<Column> columns) {
        add(batch.rowNumber(row));
        for (int i = 0; i < columns.size(); i++) {
            ColumnVector values = batch.column(i);
            if (columns.get(i).fromName().isPresent() || values.isMissing(row)) {
                continue;
            }
            hasValues = true;
            add(columns.get(i).name().hashCode());
            if (values instanceof ColumnVector.Longs longs) {
                add(longs.value(row));
            } else if (values instanceof ColumnVector.Doubles doubles) {
                long bits = doubles.value(row) == 0 ? 0 : Double.doubleToLongBits(doubles.value(row));
                add((bits + (1L << (DROPPED_BITS - 1))) >> DROPPED_BITS);
            } else if (values instanceof ColumnVector.Texts texts) {
                add(texts.length(row));
                digest.update(texts.bytes(), texts.start(row), texts.length(row));
            }
        }
    }

    private void add(long value) {
        digest.update(number.putLong(0, value).array());
    }
}
