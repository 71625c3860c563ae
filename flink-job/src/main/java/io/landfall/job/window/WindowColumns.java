package io.landfall.job.window;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.source.StreamWindow;
import io.landfall.contract.source.StreamWindow.Figure;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** Takes from rows what a window needs: their time, the group that they belong to, and the values that figures are made of. */
final class WindowColumns {
    /** The value of a row that has none. */
    static final double MISSING = Double.NaN;

    private static final long MICROS_PER_MILLI = 1_000;

    private final List<Column> columns;
    private final int time;
    private final int[] groups;
    private final int[] values;
    private final String[] names;
    private final StringBuilder group = new StringBuilder("{");

    WindowColumns(DatasetContract contract) {
        StreamWindow window = AppliedContract.window(contract);
        columns = contract.columns();
        time = index(window.time());
        groups = window.by().stream().mapToInt(this::index).toArray();
        names = window.by().stream()
                .map(name ->
                        "\"" + String.valueOf(JsonStringEncoder.getInstance().quoteAsString(name)) + "\":")
                .toArray(String[]::new);
        values = measured(window).stream().mapToInt(this::index).toArray();
    }

    /** Names of the columns that figures are made of, in the order of the values. */
    static List<String> measured(StreamWindow window) {
        return window.figures().stream().map(Figure::column).distinct().toList();
    }

    private int index(String name) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(name)) {
                return i;
            }
        }
        throw new IllegalArgumentException("there is no column " + name);
    }

    /** The time of a row, in milliseconds since 1970. */
    long time(TypedBatch rows, int row) {
        return Math.floorDiv(((ColumnVector.Longs) rows.column(time)).value(row), MICROS_PER_MILLI);
    }

    /** The group of a row: the values of its columns, as an object in JSON. */
    String group(TypedBatch rows, int row) {
        group.setLength(1);
        for (int i = 0; i < groups.length; i++) {
            group.append(i == 0 ? "" : ",").append(names[i]);
            append(columns.get(groups[i]).type(), rows.column(groups[i]), row);
        }
        return group.append('}').toString();
    }

    private void append(ColumnType type, ColumnVector vector, int row) {
        if (vector.isMissing(row)) {
            group.append("null");
        } else if (vector instanceof ColumnVector.Texts texts) {
            String text = new String(texts.bytes(), texts.start(row), texts.length(row), StandardCharsets.UTF_8);
            group.append('"');
            JsonStringEncoder.getInstance().quoteAsString(text, group);
            group.append('"');
        } else if (vector instanceof ColumnVector.Doubles doubles) {
            group.append(doubles.value(row));
        } else {
            long value = ((ColumnVector.Longs) vector).value(row);
            if (type instanceof ColumnType.Decimal decimal) {
                group.append(BigDecimal.valueOf(value, decimal.scale()).toPlainString());
            } else if (type instanceof ColumnType.Bool) {
                group.append(value != 0);
            } else if (type instanceof ColumnType.Date) {
                group.append('"').append(LocalDate.ofEpochDay(value)).append('"');
            } else {
                group.append(value);
            }
        }
    }

    /** The values of a row. Decimals are whole numbers of their last digit, so that sums are exact. */
    double[] values(TypedBatch rows, int row) {
        double[] all = new double[values.length];
        for (int i = 0; i < values.length; i++) {
            ColumnVector vector = rows.column(values[i]);
            if (vector.isMissing(row)) {
                all[i] = MISSING;
            } else if (vector instanceof ColumnVector.Doubles doubles) {
                all[i] = doubles.value(row);
            } else {
                all[i] = ((ColumnVector.Longs) vector).value(row);
            }
        }
        return all;
    }

    /** Types of the measured columns, in the order of the values. */
    List<ColumnType> types() {
        List<ColumnType> types = new ArrayList<>();
        for (int index : values) {
            types.add(columns.get(index).type());
        }
        return types;
    }

    /** Whether times are those of UTC, and not local ones. */
    boolean isUtc() {
        return columns.get(time).type() instanceof ColumnType.Timestamp timestamp
                && !timestamp.zone().isEmpty();
    }

    /** A value as a number of its column, as people write it. */
    static BigDecimal number(double value, ColumnType type) {
        if (type instanceof ColumnType.Decimal decimal) {
            return new BigDecimal(value).setScale(0, RoundingMode.HALF_UP).movePointLeft(decimal.scale());
        }
        return type instanceof ColumnType.Int64
                ? new BigDecimal(value).setScale(0, RoundingMode.HALF_UP)
                : BigDecimal.valueOf(value);
    }
}
