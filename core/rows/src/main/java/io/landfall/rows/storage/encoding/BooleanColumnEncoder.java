package io.landfall.rows.storage.encoding;

import io.landfall.rows.batch.ColumnVector;
import java.util.Arrays;
import java.util.Optional;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.statistics.BooleanStatistics;
import org.apache.parquet.column.statistics.Statistics;

/** Encodes a BOOLEAN column with one bit per value. */
public final class BooleanColumnEncoder extends ColumnEncoder {
    private final byte[] bits;
    private int count;
    private int trueCount;

    public BooleanColumnEncoder(ColumnDescriptor column, EncoderBuffers scratch) {
        super(column, scratch);
        this.bits = new byte[scratch.numbers().length / Byte.SIZE + 1];
    }

    @Override
    void forget() {
        count = 0;
        trueCount = 0;
        Arrays.fill(bits, (byte) 0);
    }

    @Override
    void take(ColumnVector vector, int[] selection, int from, int to) {
        long[] booleans = ((ColumnVector.Longs) vector).values();
        int at = count;
        int trues = trueCount;
        for (int n = from; n < to; n++, at++) {
            int bit = (int) booleans[selection[n]];
            bits[at >>> 3] |= (byte) (bit << (at & 7));
            trues += bit;
        }
        count = at;
        trueCount = trues;
    }

    @Override
    Encoding encode(LittleEndianBuffer out) {
        out.put(bits, 0, (count + Byte.SIZE - 1) / Byte.SIZE);
        forget();
        return Encoding.PLAIN;
    }

    @Override
    Statistics<?> statistics() {

        BooleanStatistics statistics = (BooleanStatistics) Statistics.createStats(type());
        if (count > 0) {
            statistics.setMinMax(trueCount == count, trueCount > 0);
        }
        return statistics;
    }

    @Override
    Optional<DictionaryPage> dictionary() {
        return Optional.empty();
    }
}
