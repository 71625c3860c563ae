package io.landfall.engine.layout.header;

import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.format.record.Row;
import java.util.List;

/** Finds how many fields a table has. The settings of an instrument may take more lines than its measurements. */
final class TableWidth {
private static final int MIN_ROWS = 4;

private TableWidth() {}

/** The usual size of some rows, or that of a wider block at their end which has more values than all lines above it. */
static int of(List<Row> rows) {
int usual = Frame.usualSize(rows);
int last = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).size();
int from = rows.size();
while (last > usual && from > 0 && rows.get(from - 1).size() == last) {
from--;
}
return rows.size() - from >= MIN_ROWS && values(rows.subList(from, from + 1)) == 0
&& values(rows.subList(from, rows.size())) > values(rows.subList(0, from)) ? last : usual;
}

private static long values(List<Row> rows) {
return rows.stream().flatMap(row -> row.texts().stream()).filter(text -> CellKind.of(text).isTyped()).count();
}
}
