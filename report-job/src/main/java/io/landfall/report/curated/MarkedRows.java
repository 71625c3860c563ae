package io.landfall.report.curated;

import static org.apache.spark.sql.functions.broadcast;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.expr;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.not;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.upgrade.LedgerKeys;
import io.landfall.totals.query.RowMasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.StructType;

/** Stored rows in Spark, each marked as current or replaced. Filters that are applied later don't change the marks. */
public final class MarkedRows {
    private static final String IS_CURRENT = "_is_current";

    private final Dataset<Row> rows;
    private final boolean hasMarks;

    private MarkedRows(Dataset<Row> rows, boolean hasMarks) {
        this.rows = rows;
        this.hasMarks = hasMarks;
    }

    /**
     * Marks rows.
     *
     * @param stored all rows of some files and of their {@linkplain LedgerKeys#contenders contenders}
     */
    public static MarkedRows of(Dataset<Row> stored, DatasetFiles files, DatasetContract contract) {
        Optional<Dataset<Row>> marked =
                LedgerKeys.mark(stored, files, contract, IS_CURRENT).or(() -> markEnded(stored, files));
        return new MarkedRows(marked.orElse(stored), marked.isPresent());
    }

    private static Optional<Dataset<Row>> markEnded(Dataset<Row> stored, DatasetFiles files) {
        List<String> whole = new ArrayList<>();
        List<Row> masks = new ArrayList<>();
        for (SourceFile file : files.all()) {
            String key = file.entry().file().key();
            if (file.ended().equals(RowSet.ALL)) {
                whole.add(key);
            } else {
                RowMasks.of(file.ended()).forEach((word, mask) -> masks.add(RowFactory.create(key, word, mask)));
            }
        }
        if (whole.isEmpty() && masks.isEmpty()) {
            return Optional.empty();
        }
        Dataset<Row> ended = stored.sparkSession()
                .createDataFrame(masks, StructType.fromDDL("_ended STRING, _word BIGINT, _mask BIGINT"));
        return Optional.of(stored.join(
                        broadcast(ended),
                        CuratedRows.key().equalTo(col("_ended")).and(expr("_word = shiftright(_row, 6)")),
                        "left")
                .withColumn(
                        IS_CURRENT,
                        expr("getbit(coalesce(_mask, 0), int(_row & 63)) = 0")
                                .and(not(CuratedRows.key().isin(whole.toArray()))))
                .drop("_ended", "_word", "_mask"));
    }

    /** Whether any row may be replaced. */
    public boolean hasMarks() {
        return hasMarks;
    }

    /** Filters rows or adds columns. */
    public MarkedRows map(UnaryOperator<Dataset<Row>> step) {
        return new MarkedRows(step.apply(rows), hasMarks);
    }

    /** Current and replaced rows. */
    public Dataset<Row> all() {
        return rows.drop(IS_CURRENT);
    }

    /** The rows that count. */
    public Dataset<Row> current() {
        return hasMarks ? rows.filter(col(IS_CURRENT)).drop(IS_CURRENT) : rows;
    }

    /** The rows that have ended. */
    public Dataset<Row> replaced() {
        return rows.filter(hasMarks ? not(col(IS_CURRENT)) : lit(false)).drop(IS_CURRENT);
    }
}
