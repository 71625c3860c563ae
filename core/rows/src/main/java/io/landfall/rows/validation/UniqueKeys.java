package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.key.KeyPositions;
import io.landfall.rows.key.SeenKeys;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds rows whose key an earlier valid row of the same file and split has. A split with only some ranges of a file hands its keys
 * on, and sealing compares them with those of the others.
 */
final class UniqueKeys {
    static final String RULE = "unique";

    private final List<List<String>> declared;
    private final List<Key> keys = new ArrayList<>();
    private final BatchKeys hashes = new BatchKeys();

    /** For rows of the batch that repeat a key what is wrong with them. */
    private final Map<Integer, Message> reasons = new HashMap<>();

    private SeenKeys seen;

    /** The first range that the split has of the file. */
    private @Nullable RangeContext first;

    private long nextRow;

    /** Columns that form a key, by their places. */
    private record Key(List<Integer> columns, String names) {}

    /** Begins with the keys of earlier splits. */
    UniqueKeys(List<Column> columns, List<List<String>> keys, SeenKeys earlier) {
        this.declared = keys;
        this.seen = earlier;
        List<String> names = columns.stream().map(Column::name).toList();
        for (List<String> key : keys) {
            String sources = key.stream()
                    .map(name -> "'" + columns.get(names.indexOf(name)).source() + "'")
                    .collect(Collectors.joining(", "));
            this.keys.add(new Key(key.stream().map(names::indexOf).toList(), sources));
        }
    }

    /**
     * Checks the rows of a batch that break no other rule.
     *
     * @return the keys of the split, if it ends here and its file has further splits
     * @throws UncheckedIOException if keys can't be spilled to the local disk
     */
    Optional<SeenKeys> check(SliceBatch batch, List<ColumnVector> vectors, RowViolations broken) {
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        try {
            RangeContext context = batch.context();
            boolean hasStart = begin(batch).range().index() == 0;
            if (batch.rows() > 0) {
                checkRows(batch, vectors, broken);
            }
            if (batch.isLast() && hasStart && context.isLastOfFile()) {
                end().close();
            } else if (batch.isLast()
                    && context.lastOfSplit()
                    && context.split().count() > 1) {
                return Optional.of(end());
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("keys can't be written to " + System.getProperty("java.io.tmpdir"), e);
        }
    }

    /** Drops the keys of a reading that was given up. Returns the first range of this one. */
    private RangeContext begin(SliceBatch batch) throws IOException {
        RangeContext context = batch.context();
        if (first != null && (batch.firstRow() < nextRow || !first.split().equals(context.split()))) {
            end().close();
        }
        nextRow = batch.firstRow() + batch.rows();
        if (first == null) {
            first = context;
            // The only split may be that of a preview, which reads few of its rows.
            for (int key = 0; key < keys.size() && context.split().count() > 1; key++) {
                seen.positions(key).expect(context.range().rows());
            }
        }
        return first;
    }

    private SeenKeys end() {
        SeenKeys ended = seen;
        seen = new SeenKeys(declared);
        first = null;
        return ended;
    }

    private void checkRows(SliceBatch batch, List<ColumnVector> vectors, RowViolations broken) throws IOException {
        reasons.clear();
        String sheet = batch.context().sheet();
        long lineBefore = seen.advance(
                batch.context().range().entry(), new RowPlace(sheet, batch.line(0)), batch.line(batch.rows() - 1));
        for (int index = 0; index < keys.size(); index++) {
            Key key = keys.get(index);
            List<ColumnVector> columns =
                    key.columns().stream().map(vectors::get).toList();
            hashes.begin(batch, lineBefore, columns, broken);
            boolean areNew = false;
            for (int column = 0; column < columns.size(); column++) {
                hashes.add(columns.get(column), seen.order(index, column));
                areNew |= seen.order(index, column).isStrict();
            }
            KeyPositions positions = seen.positions(index);
            if (areNew && positions.canAppend(hashes.size())) {
                positions.append(hashes.pairs());
                continue;
            }
            for (int n = 0; n < hashes.size(); n++) {
                long earlier = positions.put(hashes.hash(n), hashes.rest(n));
                if (earlier > 0) {
                    reasons.put(
                            hashes.row(n),
                            Message.of("row.unique")
                                    .with("columns", key.names())
                                    .with("line", line(earlier, sheet)));
                    broken.add(hashes.row(n), key.columns().get(0), RULE);
                }
            }
        }
    }

    /** The line at a position: a number, or a message if it is on another sheet. */
    private Object line(long position, String sheet) {
        RowPlace place = seen.place(position);
        return place.sheet().equals(sheet) ? place.line() : place.inWords();
    }

    /** What is wrong with a row that repeats a key. */
    Message reason(int row) {
        return reasons.getOrDefault(row, Message.NONE);
    }
}
