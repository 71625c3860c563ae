package io.landfall.rows.parsing;

import io.landfall.contract.dataset.Column;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.manifest.Corrections;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads a range with its corrected rows in place of those in the file. */
final class CorrectedRows implements BatchReader {
    private final BatchReader reader;
    private final Corrections corrections;
    private final List<String> columns;
    private final Charset charset;

    private CorrectedRows(BatchReader reader, RangeContext context, Corrections corrections) {
        this.reader = reader;
        this.corrections = corrections;
        this.columns = context.contract().columns().stream().map(Column::name).toList();
        this.charset = Charset.forName(context.dialect().charset());
    }

    /** The reader itself if there are no corrections. */
    static BatchReader of(BatchReader reader, RangeContext context, Corrections corrections) {
        return corrections.equals(Corrections.NONE) ? reader : new CorrectedRows(reader, context, corrections);
    }

    @Override
    public SliceBatch next() throws IOException {
        SliceBatch batch = reader.next();
        long first = batch.firstRow();
        Map<Integer, List<byte[]>> texts = new HashMap<>();
        corrections
                .rows()
                .subMap(first, first + batch.rows())
                .forEach((row, fields) -> texts.put(
                        (int) (row - first),
                        columns.stream()
                                .map(column -> fields.getOrDefault(column, "").getBytes(charset))
                                .toList()));
        Map<CellEdit, String> beneath = beneathCarried(batch);
        if (!texts.isEmpty()) {
            batch.replace(texts);
        }
        batch.correctedBy(corrections, beneath);
        return batch;
    }

    private Map<CellEdit, String> beneathCarried(SliceBatch batch) {
        Map<CellEdit, String> texts = new HashMap<>();
        Set<List<Object>> cells = new HashSet<>();
        for (CellEdit edit : corrections.edits()) {
            long row = edit.row() - batch.firstRow();
            int column = columns.indexOf(edit.column());
            boolean isFirst = row >= 0 && row < batch.rows() && cells.add(List.of(row, column));
            if (isFirst && edit.origin().isPresent() && isReadable(batch, (int) row, column)) {
                texts.put(
                        edit,
                        new String(
                                batch.data(),
                                batch.start(column, (int) row),
                                batch.length(column, (int) row),
                                charset));
            }
        }
        return texts;
    }

    private static boolean isReadable(SliceBatch batch, int row, int column) {
        return column >= 0
                && batch.context().present()[column]
                && !batch.isMalformed(row)
                && batch.fieldCount(row) == batch.context().fields();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
