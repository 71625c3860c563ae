package io.landfall.report.query;

import static io.landfall.report.spark.TestSpark.SPARK;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.report.ledger.DatasetFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.Test;

class QuerySessionTest {
    private static final String MODE = "spark.sql.codegen.factoryMode";

    @Test
    void expressionsAreCompiledFromTheFirstLargeDatasetOn() throws IOException {
        SparkSession session = QuerySession.open(SPARK.session(), List.of());

        read(session, 14_000, 0); // of seven columns
        assertThat(session.conf().get(MODE)).isEqualTo("NO_CODEGEN");

        read(session, 14_000, 1_000);
        read(session, 1, 0);
        assertThat(session.conf().get(MODE)).isEqualTo("FALLBACK");
        assertThat(session.range(10).rdd().getNumPartitions()).isEqualTo(2);
    }

    private static void read(SparkSession session, long stored, long rejected) throws IOException {
        String name = "climate-daily.odcs.yaml";
        DatasetContract contract = ContractReader.read(name, Files.readAllBytes(Path.of("../datasets", name)));
        FileRef file = new FileRef(contract.dataset(), "0".repeat(16), 1, "weather.csv");
        RowCounts rows = new RowCounts(stored + rejected, stored, rejected, 0);
        Part part = new Part(Part.Kind.CURATED, "curated/weather.parquet", stored, 0);
        LedgerEntry entry = LedgerEntry.of(UnitRef.of(file), file)
                .time(LedgerEntry.SEALED, Instant.EPOCH)
                .ranges(List.of(new RangeResult(0, 0, 1, rows, Map.of(), List.of(part))))
                .build();
        QuerySession.willRead(
                session, contract, DatasetFiles.of(contract, List.of(entry)).withRows());
    }
}
