package io.landfall.reading.row;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Fields;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Decides whether records with fewer or more fields than the header are the writer's habit, or damaged. */
public final class RowLengths {
    private final RowShape shape;
    private final int named;
    private final int required;
    private final Map<Integer, Long> shorter = new HashMap<>();
    private final CutValue end = new CutValue();
    private final ExtraValues extra;
    private final boolean hasMargin;
    private boolean fullRowsFillMargin;
    private boolean shortRowsFillMargin;
    private boolean hasFullRows;
    private long rows;
    private long trailing;
    private long emptyEnds;
    private long blankEnds;
    private Row last = new Row(0, List.of());

    public RowLengths(Frame frame, RowShape shape, int[] columnOfField, List<Column> columns) {
        this.shape = shape;
        this.extra = new ExtraValues(shape);
        this.hasMargin = !frame.header().isEmpty() && frame.names().indexOf("") == 0;
        int lastNamed = 0;
        int lastRequired = 1;
        for (int field = 0; field < columnOfField.length; field++) {
            int column = columnOfField[field];
            lastNamed = column >= 0
                            || !frame.names().get(field).isEmpty()
                            || shape.kinds().get(field) != CellKind.EMPTY
                    ? field + 1
                    : lastNamed;
            lastRequired = column >= 0 && columns.get(column).required() ? field + 1 : lastRequired;
        }
        this.named = lastNamed;
        this.required = lastRequired;
    }

    public void add(Row row) {
        rows++;
        last = row;
        extra.add(row);
        if (hasMargin && !row.isOfSheet()) {
            hasFullRows |= row.size() >= named;
            fullRowsFillMargin |= row.size() >= named && !row.isBlank(0);
            shortRowsFillMargin |=
                    row.size() < named && !row.isBlank(0) && shape.fit(row).isData();
        }
        if (!row.isOfSheet() && row.size() > 0) {
            end.add(row.text(row.size() - 1));
        }
        if (row.size() >= required && row.size() < named && shape.fit(row).bad() == 0) {
            shorter.merge(row.size(), 1L, Long::sum);
        }
        trailing += row.size() > shape.width() && row.extent() <= shape.width() ? 1 : 0;
        blankEnds += row.size() > shape.width() && row.extent() < named ? 1 : 0;
        emptyEnds += row.size() >= named && row.extent() < named ? 1 : 0;
    }

    /**
     * A delimiter inside a value also makes a row longer. Where most rows leave the last column empty, it moves a value there,
     * and the empty field behind it.
     */
    private boolean areShifted() {
        return 2 * (emptyEnds - blankEnds) > rows - trailing && 2 * blankEnds < trailing;
    }

    /** If the header and all full rows begin with a delimiter, a short row without it has lost fields at its start. */
    private boolean lackFirstFields() {
        return hasFullRows && shortRowsFillMargin && !fullRowsFillMargin;
    }

    /**
     * The fields of the table.
     *
     * @param isLenient whether single rows may have empty fields beyond the last column
     * @param sampled whether only the first and last rows were added
     */
    public Fields fields(int[] columnOfField, Decisions decisions, boolean isLenient, boolean sampled)
            throws UnreadableFileException {
        if (last.size() >= named) {
            end.note(last, decisions);
        }
        boolean isUsual = 2 * trailing > rows;
        boolean isAllowed = isLenient && !areShifted() && (trailing > 0 || (sampled && 2 * emptyEnds <= rows));
        if (isAllowed && !isUsual && trailing > 0 && !sampled) {
            decisions.note(Message.of("reading.long-lines").with("count", trailing));
        }
        boolean isCut = last.size() < named && (!last.ended() || shorter.getOrDefault(last.size(), 0L) < 2);
        long count = shorter.values().stream().mapToLong(Long::longValue).sum()
                - (isCut && shorter.containsKey(last.size()) ? 1 : 0);
        // Release 1.0 rightly rejected a few short lines among lines that spell out their empty fields.
        boolean isHabit = count >= 2
                && !(isLenient && lackFirstFields())
                && (!decisions.keepsDeclared() || (emptyEnds == 0 && 20 * count >= rows));
        if (isHabit) {
            decisions.note(Message.of("reading.short-lines").with("count", count));
        }
        // The extra value is a field without a column, which the other rows leave out.
        boolean hasExtra = isLenient && !sampled && !areShifted() && extra.areLeftOut(decisions);
        int[] all = hasExtra
                ? IntStream.concat(IntStream.of(columnOfField), IntStream.of(-1))
                        .toArray()
                : columnOfField;
        int width = shape.width() + (hasExtra ? 1 : 0);
        return new Fields(
                width,
                Fields.of(all).columns(),
                Map.of(),
                width - (isHabit ? Collections.min(shorter.keySet()) : named),
                isHabit && isCut ? last.line() : 0,
                isUsual || isAllowed || hasExtra);
    }
}
