package io.landfall.drafting.sample;

import io.landfall.contract.reading.Lines;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.record.RowMarks;
import io.landfall.format.record.TypedCells;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.layout.WrittenOnce;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Shows a draft the rows as they will be stored if values are {@link WrittenOnce}. */
final class FilledRows {
    private FilledRows() {}

    static Grid of(Grid rows, Frame frame, Lines lines, Decisions decisions) throws IOException {
        List<Integer> fields = WrittenOnce.settle(frame, lines, field -> true, decisions);
        if (fields.isEmpty()) {
            return rows;
        }
        List<CellKind> kinds = frame.shape().kinds();
        return taker -> {
            Map<Integer, Row> sources = new HashMap<>();
            rows.read(row -> {
                boolean beginsGroup = false;
                for (int field : fields) {
                    if (row.size() > 1 && (!row.isBlank(field) || (beginsGroup && kinds.get(field) != CellKind.TIME))) {
                        sources.put(field, row);
                        beginsGroup = true;
                    }
                }
                Cells cells = new Cells(row, Map.copyOf(sources));
                return taker.take(new Row(
                        row.line(), row.isOfSheet() ? cells : List.copyOf(cells), row.misquoted(), row.ended()));
            });
        };
    }

    /** The cells of a row, of which some are those of rows above it. */
    private static final class Cells extends TypedCells {
        private final Row row;
        private final Map<Integer, Row> sources;

        Cells(Row row, Map<Integer, Row> sources) {
            this.row = row;
            this.sources = sources;
        }

        @Override
        public int size() {
            return row.size();
        }

        @Override
        public String get(int field) {
            Row source = sources.getOrDefault(field, row);
            return field < source.size() ? source.cells().get(field) : "";
        }

        @Override
        public CellType type(int field) {
            return sources.getOrDefault(field, row).type(field);
        }

        @Override
        public boolean isBlank(int field) {
            return sources.getOrDefault(field, row).isBlank(field);
        }

        @Override
        public String formula(int field) {
            return row.formula(field);
        }

        @Override
        public boolean hasSum() {
            return row.hasSum();
        }

        @Override
        public boolean isMergedAcross() {
            return row.isBanner();
        }

        @Override
        public boolean isCalculated() {
            return false;
        }

        @Override
        public RowMarks marks() {
            return row.marks();
        }
    }
}
