package io.landfall.rows.storage.schema;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.ShortestDecimal;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Collects the first rows of a table and what its columns hold, as texts for people. */
public final class SampleRows {
    private static final int MOST_DESCRIBED = 10_000;
    private static final int MOST_SHOWN = 10;
    private static final int LONGEST = 100;

    private final List<Described> columns;
    private final List<List<String>> shown = new ArrayList<>();
    private final List<List<Optional<String>>> kept = new ArrayList<>();
    private long wanted;
    private long rows;

    public SampleRows(DatasetContract contract) {
        this(PartSchema.curated(contract));
    }

    public SampleRows(MessageType schema) {
        this.columns = schema.getFields().subList(0, schema.getFieldCount() - PartSchema.PROVENANCE).stream()
                .map(field -> new Described(field.asPrimitiveType()))
                .toList();
    }

    /** Also keeps so many of the first rows with their exact values. */
    public SampleRows keeping(long count) {
        wanted = count;
        return this;
    }

    /** The rows that were kept. Dates and times are in ISO 8601. */
    public List<List<Optional<String>>> kept() {
        return kept;
    }

    /** The type of each column, by its name in contracts. */
    public List<String> types() {
        return columns.stream().map(Described::typeName).toList();
    }

    /** Whether further rows would change nothing. */
    public boolean isFull() {
        return rows >= Math.max(MOST_DESCRIBED, wanted);
    }

    public void add(TypedBatch batch) {
        for (int n = 0; n < batch.selected() && !isFull(); n++) {
            int row = batch.selectedRow(n);
            add(column -> value(batch.column(column), columns.get(column).type, row));
        }
    }

    public void add(Group row) {
        add(column -> row.getFieldRepetitionCount(column) == 0
                ? Optional.empty()
                : Optional.of(value(row, column, columns.get(column).type.getPrimitiveTypeName())));
    }

    private void add(IntFunction<Optional<Object>> values) {
        boolean isShown = rows < MOST_SHOWN;
        List<String> texts = new ArrayList<>();
        for (int column = 0; column < columns.size(); column++) {
            Described described = columns.get(column);
            Optional<Object> value = values.apply(column);
            described.add(value);
            if (isShown) {
                texts.add(value.map(described::text).orElse(""));
            }
        }
        if (rows < wanted) {
            kept.add(IntStream.range(0, columns.size())
                    .mapToObj(column -> values.apply(column)
                            .map(value -> value instanceof String text
                                    ? text
                                    : columns.get(column).text(value)))
                    .toList());
        }
        if (isShown) {
            shown.add(texts);
        }
        rows++;
    }

    private static Optional<Object> value(ColumnVector column, PrimitiveType type, int row) {
        if (column.isMissing(row)) {
            return Optional.empty();
        }
        if (column instanceof ColumnVector.Doubles doubles) {
            return Optional.of(doubles.value(row));
        }
        if (column instanceof ColumnVector.Longs longs) {
            long value = longs.value(row);
            return Optional.of(
                    type.getPrimitiveTypeName() == PrimitiveTypeName.BOOLEAN ? (Object) (value != 0) : value);
        }
        ColumnVector.Texts texts = (ColumnVector.Texts) column;
        return Optional.of(new String(texts.bytes(), texts.start(row), texts.length(row), StandardCharsets.UTF_8));
    }

    private static Object value(Group row, int column, PrimitiveTypeName type) {
        return switch (type) {
            case INT32 -> (long) row.getInteger(column, 0);
            case INT64 -> row.getLong(column, 0);
            case DOUBLE -> row.getDouble(column, 0);
            case BOOLEAN -> row.getBoolean(column, 0);
            default -> row.getString(column, 0);
        };
    }

    /** What was collected. */
    public TableSample result() {
        return new TableSample(columns.stream().map(Described::result).toList(), shown, rows);
    }

    /** A column and its values, which are all of one class. */
    private static final class Described {
        private final PrimitiveType type;
        private final Set<Object> different = new HashSet<>();
        private long missing;
        private Optional<Object> least = Optional.empty();
        private Optional<Object> most = Optional.empty();

        private Described(PrimitiveType type) {
            this.type = type;
        }

        private void add(Optional<Object> value) {
            if (value.isEmpty()) {
                missing++;
                return;
            }
            if (different.size() < TableSample.MOST_DIFFERENT) {
                different.add(value.get());
            }
            if (!(value.get() instanceof String || value.get() instanceof Boolean)) {
                least = least.isPresent() && compare(least.get(), value.get()) <= 0 ? least : value;
                most = most.isPresent() && compare(most.get(), value.get()) >= 0 ? most : value;
            }
        }

        @SuppressWarnings("unchecked")
        private static int compare(Object one, Object other) {
            return ((Comparable<Object>) one).compareTo(other);
        }

        private String text(Object value) {
            if (value instanceof Double number) {
                return ShortestDecimal.of(number).replaceAll("\\.0$", "");
            }
            if (value instanceof Long number
                    && type.getLogicalTypeAnnotation()
                            instanceof LogicalTypeAnnotation.DecimalLogicalTypeAnnotation decimal) {
                return BigDecimal.valueOf(number, decimal.getScale()).toPlainString();
            }
            if (value instanceof Long number) {
                String text = type.getPrimitiveTypeName() == PrimitiveTypeName.INT32
                        ? type.stringifier().stringify(number.intValue())
                        : type.stringifier().stringify(number);
                return text.replace("+0000", "Z")
                        .replaceAll("(:\\d\\d\\.\\d*?)0+(Z?)$", "$1$2")
                        .replaceAll("\\.(Z?)$", "$1");
            }
            return UntrustedText.line(value.toString(), LONGEST);
        }

        private String typeName() {
            LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
            if (logical != null) {
                return logical.toString().replaceFirst("\\(.*", "").toLowerCase(Locale.ROOT);
            }
            return switch (type.getPrimitiveTypeName()) {
                case DOUBLE, FLOAT -> "number";
                case BOOLEAN -> "boolean";
                case INT32, INT64 -> "integer";
                default -> "binary";
            };
        }

        private TableSample.Column result() {
            return new TableSample.Column(
                    type.getName(),
                    missing,
                    different.size(),
                    least.map(this::text).orElse(""),
                    most.map(this::text).orElse(""));
        }
    }
}
