package io.landfall.report.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.report.spark.TestSpark;
import java.nio.file.Path;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplanationsTest {
    @Test
    void translatesReasonsOfPartsWithAndWithoutCodes(@TempDir Path folder) {
        SparkSession spark = TestSpark.SPARK.session();
        String old = folder.resolve("old").toUri().toString();
        String coded = folder.resolve("coded").toUri().toString();
        spark.sql("SELECT 2 AS line, \"'a': 'all files are there' is not an integer\" AS reason")
                .write()
                .parquet(old);
        spark.sql("SELECT 3 AS line, 'same key' AS reason, '{\"code\":\"row.same-key\",\"values\":{}}' AS coded")
                .write()
                .parquet(coded);

        Dataset<Row> query = Explanations.addTo(spark.read()
                        .schema("line INT, reason STRING, coded STRING")
                        .parquet(old, coded))
                .selectExpr("min_by(explanation, line)", "max_by(explanation, line)", "max_by(reason, line)");

        assertThat(Explanations.inWords(query.collectAsList(), query.schema(), "ru"))
                .map(row -> row.mkString("|"))
                .containsExactly(
                        "«a»: «all files are there» – не целое число|в другом файле есть строка с тем же ключом|same key");
    }
}
