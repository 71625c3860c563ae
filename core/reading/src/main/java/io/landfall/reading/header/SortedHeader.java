package io.landfall.reading.header;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.value.RowLabels;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A table that was sorted together with its header has that line among its rows, often as the last. The line still names the fields,
 * but the table begins above it. Such a frame has names and no header, and its body leaves the line out as a repeated header.
 */
public final class SortedHeader {
    /** Fewer lines above a header may be the record of an account, or the factors of channels. The audit reports their figures. */
    private static final int MIN_ROWS_ABOVE = 3;

    /** So many lines may be the particulars above a table: pairs such as {@code Station,27612}, balances, or any below a title. */
    private static final int MAX_SETTINGS = 12;

    /** Limits the search in a large text that has no header at all. */
    private static final int MAX_SEARCHED_ROWS = 100_000;

    private final DatasetContract contract;
    private final ColumnNames names;

    public SortedHeader(DatasetContract contract, ColumnNames names) {
        this.contract = contract;
        this.names = names;
    }

    /** The frame itself, unless rows of its table stand directly above a header that is not in its declared line. */
    public Frame withRowsAbove(Frame found) {
        if (found.header().size() != 1
                || found.titles().size() < MIN_ROWS_ABOVE
                || found.firstLine() == contract.csv().header().skipLines() + 1L
                || Frame.lineAfter(found.titles().getLast()) < found.firstLine()) {
            return found;
        }
        Row header = found.header().getFirst();
        List<Row> above = found.titles().stream()
                .dropWhile(row -> 2 * row.filled() <= header.filled())
                .toList();
        int titles = found.titles().size() - above.size();
        boolean arePairs = above.stream().allMatch(row -> row.filled() <= 2 && CellKind.of(row, 0) == CellKind.TEXT);
        boolean hasBalance = above.stream().flatMap(row -> row.texts().stream()).anyMatch(RowLabels::namesBalance);
        boolean mayBeSettings = above.size() <= MAX_SETTINGS
                && (arePairs || hasBalance || titles > 0)
                && found.below().stream().anyMatch(row -> row.filled() > 0);
        return !mayBeSettings && areRows(above, header, found.names())
                ? Frame.of(found.rows(), titles, titles).withNames(found.names())
                : found;
    }

    /** A frame without a header, with the names of a line below its first rows. Empty if no line has them. */
    Optional<Frame> namedFarBelow(Frame headless, Grid text) throws IOException {
        RowShape shape = headless.shape();
        int[] typed = IntStream.range(0, shape.width())
                .filter(field -> shape.kinds().get(field).isTyped())
                .toArray();
        if (typed.length == 0) {
            return Optional.empty();
        }
        List<Frame> found = new ArrayList<>();
        int[] searched = {0};
        text.read(row -> {
            if (CellKind.of(row, typed[0]) == CellKind.TEXT) {
                List<String> own = Frame.of(List.of(row), 0, 1).names();
                if (areRows(headless.below(), row, own)) {
                    found.add(headless.withNames(own));
                }
            }
            return found.isEmpty() && ++searched[0] < MAX_SEARCHED_ROWS;
        });
        return found.stream().findFirst();
    }

    /** Whether a line names most columns, and other lines have values of their types: the first, the last, and nine of ten. */
    private boolean areRows(List<Row> lines, Row header, List<String> fields) {
        if (lines.size() < MIN_ROWS_ABOVE
                || 2 * names.count(fields) <= names.inFile().size()) {
            return false;
        }
        RowShape shape = RowShape.of(lines, fields.size()).declared(names.match(fields), contract.columns());
        long rows = lines.stream().filter(line -> isRow(line, header, shape)).count();
        return isRow(lines.getFirst(), header, shape)
                && shape.fit(lines.getLast()).isData()
                && 10 * rows >= 9L * lines.size();
    }

    private static boolean isRow(Row line, Row header, RowShape shape) {
        RowShape.Fit fit = shape.fit(line);
        return fit.bad() == 0 && fit.good() > 0 && 2 * line.filled() > header.filled() && !Remarks.isLabelled(line);
    }
}
