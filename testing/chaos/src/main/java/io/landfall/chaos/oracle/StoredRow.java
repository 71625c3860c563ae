package io.landfall.chaos.oracle;

import io.landfall.samples.SampleError;
import java.util.List;

/**
 * A row as it is stored, or as it must be stored.
 *
 * @param key distinguishes it from the other good rows, or from the other bad rows, of its file
 * @param content everything that must be the same
 */
record StoredRow(long key, String content) {
    static StoredRow good(long id, long number, String fileId, List<String> values) {
        return new StoredRow(id, "row " + number + " of " + fileId + ", " + values);
    }

    static StoredRow bad(long number, String fileId, long line, SampleError.Reject reject, String raw) {
        return new StoredRow(
                number, "bad row " + number + " of " + fileId + ", line " + line + ", " + reject + ", <" + raw + ">");
    }
}
