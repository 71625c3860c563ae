package io.landfall.report.curated;

import static org.apache.spark.sql.functions.broadcast;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.expr;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.not;

import io.landfall.contract.current.CurrentRows;
import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules.SameKey;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.StructType;

/** Stored rows in Spark, each marked as current or replaced. Filters that are applied later don't change the marks. */
public final class MarkedRows {
    private static final String IS_CURRENT = "_is_current";

    private final Dataset<Row> rows;
    private final Optional<SameKey> rule;

    private MarkedRows(Dataset<Row> rows, Optional<SameKey> rule) {
        this.rows = rows;
        this.rule = rule;
    }

    /**
     * Marks rows.
     *
     * @param stored all rows of {@link CurrentRows#files()}
     */
    public static MarkedRows of(Dataset<Row> stored, CurrentRows current) {
        Optional<SameKey> rule =
                current.sameKey().filter(key -> List.of(stored.columns()).containsAll(key.columns()));
        if (rule.isEmpty()) {
            return new MarkedRows(stored, rule);
        }
        List<Row> positions = IntStream.range(0, current.files().size())
                .mapToObj(position ->
                        RowFactory.create(current.files().get(position).file().fileId(), position))
                .toList();
        Dataset<Row> files =
                stored.sparkSession().createDataFrame(positions, StructType.fromDDL("_id STRING, _position INT"));
        String isCurrent = new KeyRule(rule.get()).isCurrent(name -> "`" + name + "`", "_position", "_row");
        Dataset<Row> marked = stored.join(
                        broadcast(files), col(CuratedRows.FILE_ID).equalTo(col("_id")))
                .withColumn(IS_CURRENT, expr(isCurrent))
                .drop("_id", "_position");
        return new MarkedRows(marked, rule);
    }

    /** The rule that was applied; empty if there is none, or the rows lack its key. */
    public Optional<SameKey> rule() {
        return rule;
    }

    /** Filters rows or adds columns. */
    public MarkedRows map(UnaryOperator<Dataset<Row>> step) {
        return new MarkedRows(step.apply(rows), rule);
    }

    /** Current and replaced rows. */
    public Dataset<Row> all() {
        return rows.drop(IS_CURRENT);
    }

    /** The rows that count. */
    public Dataset<Row> current() {
        return rule.isPresent() ? rows.filter(col(IS_CURRENT)).drop(IS_CURRENT) : rows;
    }

    /** The rows whose key a current row has. */
    public Dataset<Row> replaced() {
        return rows.filter(rule.isPresent() ? not(col(IS_CURRENT)) : lit(false)).drop(IS_CURRENT);
    }
}
