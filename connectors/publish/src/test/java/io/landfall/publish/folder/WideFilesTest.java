package io.landfall.publish.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.PublishedRowsFixture;
import io.landfall.publish.ledger.PublishLedger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Datasets that are too wide for PostgreSQL reach the outbox within the publisher's memory. */
@Tag("long")
class WideFilesTest extends PublishedRowsFixture {
    @ParameterizedTest
    @CsvSource({"901, 40000, DOUBLE, parquet", "5000, 50, VARCHAR, 'parquet, csv, xlsx'"})
    void writesAllRows(int columns, int rows, String type, String kinds, @TempDir Path outbox) throws Exception {
        publish(1, "{files: [" + kinds + "]}");
        FileRef file = file("a.csv", 1);
        Path part = hdfs.resolve("wide.parquet");
        String cells = IntStream.range(0, columns).mapToObj(i -> "n AS c" + i).collect(Collectors.joining(", "));
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement()) {
            statement.execute("CREATE TABLE input AS SELECT (range %% 2)::%s AS n, range + 1 AS _row FROM range(%d)"
                    .formatted(type, rows));
            statement.execute("COPY (SELECT %s, _row, %s FROM input) TO '%s' (ROW_GROUP_SIZE 8192)"
                    .formatted(cells, of(file), part));
            seal(file, new Part(Part.Kind.CURATED, "wide.parquet", rows, Files.size(part)));

            PublishLedger ledger = new PublishLedger(files.client());
            ledger.round(new FolderTarget(outbox, "en"));

            assertThat(ledger.problems()).isEmpty();
            assertThat(values(
                            statement,
                            "SELECT count(*), sum(c%d::INTEGER) FROM '%s'"
                                    .formatted(columns - 1, outbox.resolve("wells-north/rows/a.parquet"))))
                    .containsExactly(rows + "|" + rows / 2);
        }
    }
}
