package io.landfall.report.upgrade;

import static org.apache.spark.sql.functions.broadcast;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.expr;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.SourceFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.StructType;

/** A contract's {@code sameKey} where no history says which rows have ended. */
public final class LedgerKeys {

    private LedgerKeys() {}

    private static Optional<SameKey> rule(DatasetFiles files, DatasetContract contract) {
        return contract.arrival().publish().sameKey().filter(any -> files.comparesKeys());
    }

    /** Some files, and those whose rows must be read to know which of theirs count. */
    public static List<SourceFile> contenders(DatasetFiles files, DatasetContract contract, List<SourceFile> chosen) {
        Set<String> ids = chosen.stream().map(SourceFile::id).collect(Collectors.toSet());
        return rule(files, contract)
                .map(key -> new KeyRule(key).contenders(ordered(files), file -> ids.contains(file.id())))
                .orElse(chosen);
    }

    /** The rows with a further column that says whether they count; empty if the rule does not apply. */
    public static Optional<Dataset<Row>> mark(
            Dataset<Row> stored, DatasetFiles files, DatasetContract contract, String column) {
        return rule(files, contract)
                .filter(key -> List.of(stored.columns()).containsAll(key.columns()))
                .map(key -> {
                    List<Row> positions = new ArrayList<>();
                    ordered(files).forEach(file -> positions.add(RowFactory.create(file.id(), positions.size())));
                    Dataset<Row> order = stored.sparkSession()
                            .createDataFrame(positions, StructType.fromDDL("_id STRING, _position INT"));
                    return stored.join(broadcast(order), col("_file_id").equalTo(col("_id")))
                            .withColumn(
                                    column,
                                    expr(new KeyRule(key).isCurrent(name -> "`" + name + "`", "_position", "_row")))
                            .drop("_id", "_position");
                });
    }

    private static List<SourceFile> ordered(DatasetFiles files) {
        return files.withRows().stream()
                .sorted(Comparator.comparing(file -> FileOrder.of(file.entry())))
                .toList();
    }
}
