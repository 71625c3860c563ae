package io.landfall.rows.validation;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.Replacement;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the replacements of a file and of its contract, before a batch is validated. */
final class ReplaceCells {
    private final SliceBatch batch;
    private final CellCheck check;
    private final Charset charset;
    private final FieldUnquoter fields;
    private final TextDecoder decoder;

    /** The new texts by column and row. */
    private final Map<Integer, Map<Integer, byte[]>> texts = new HashMap<>();

    private ReplaceCells(SliceBatch batch, CsvDialect dialect, CellCheck check) {
        this.batch = batch;
        this.check = check;
        this.charset = Charset.forName(dialect.charset());
        this.fields = new FieldUnquoter(dialect);
        this.decoder = new TextDecoder(charset);
    }

    /** Returns how many cells each replacement changed, by its index. */
    static Map<Integer, Long> in(SliceBatch batch, CsvDialect dialect, CellCheck check) {
        List<Replacement> all =
                batch.corrections().replacementsUnder(batch.context().contract());
        return all.isEmpty() ? Map.of() : new ReplaceCells(batch, dialect, check).make(all);
    }

    private Map<Integer, Long> make(List<Replacement> all) {
        Map<Integer, Long> counts = new HashMap<>();
        boolean[] present = batch.context().present();
        for (int index = 0; index < all.size(); index++) {
            int column = batch.context().contract().indexOf(all.get(index).column());
            long cells = column >= 0 && present[column] ? find(all.get(index), column) : 0;
            if (cells > 0) {
                counts.put(index, cells);
            }
        }
        texts.values().removeIf(Map::isEmpty);
        texts.forEach(batch::replace);
        return counts;
    }

    private long find(Replacement replacement, int column) {
        Map<Integer, byte[]> changed = texts.computeIfAbsent(column, any -> new HashMap<>());
        int before = changed.size();
        byte[] wanted = replacement.text().getBytes(charset);
        boolean isDamaged = replacement.text().indexOf('\uFFFD') >= 0; // stands for any bytes that are no letter
        boolean isPadded = wanted.length > 0 && check.bare(column, " ").isEmpty();
        for (int row = 0; row < batch.rows(); row++) {
            if (batch.fieldCount(row) == batch.context().fields()
                    && !batch.isMalformed(row)
                    && (isDamaged || mayHave(column, row, wanted, replacement.part() || isPadded))) {
                Optional<String> text = replaced(replacement, column, row);
                if (text.isPresent()) {
                    changed.putIfAbsent(row, check.spelled(column, text.get()).getBytes(charset));
                }
            }
        }
        return (long) changed.size() - before;
    }

    /** Compares bytes, so that other cells cost no string. */
    private boolean mayHave(int column, int row, byte[] wanted, boolean isPart) {
        if (batch.isEscaped(column, row)) {
            return true;
        }
        int start = batch.start(column, row);
        int spare = batch.length(column, row) - wanted.length;
        if (!isPart && spare != 0) {
            return false;
        }
        for (int at = start; at <= start + spare; at++) {
            if (Arrays.equals(batch.data(), at, at + wanted.length, wanted, 0, wanted.length)) {
                return true;
            }
        }
        return false;
    }

    private Optional<String> replaced(Replacement replacement, int column, int row) {
        byte[] bytes = fields.of(batch, column, row);
        String value = decoder.lenient(bytes, 0, bytes.length);
        boolean isKept = replacement.part() && batch.fault(row, column).isEmpty() && check.holds(column, bytes);
        return isKept ? Optional.empty() : check.replaced(column, replacement, value);
    }
}
