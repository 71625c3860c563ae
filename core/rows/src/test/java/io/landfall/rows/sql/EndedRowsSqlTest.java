package io.landfall.rows.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.internal.history.RowSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndedRowsSqlTest {

    @Test
    void readsTwoGenerationsOfAnotherDatasetWithoutTheirEndedRows(@TempDir Path folder) throws Exception {
        Path part = Files.createDirectories(folder.resolve(SqlProcess.IN)).resolve("rates.parquet");
        SqlRun.execute(
                "COPY (SELECT 1000 * g + r AS n, 'f' AS _file_id, g AS _generation, r AS _row FROM range(1, 4) a(g), range(1, 201) b(r)) TO '"
                        + part + "'");
        RowSet ended = RowSet.of(LongStream.rangeClosed(1, 200)
                .filter(row -> row != 62 && row != 128)
                .toArray());

        SqlRun run = SqlRun.of(
                folder,
                Files.writeString(folder.resolve("one.csv"), "_row,x\n1,1\n"),
                1,
                new ContractSql(
                        "CREATE VIEW result AS SELECT _row, (SELECT count(*) || ' ' || sum(n) FILTER (n < 2000) FROM day_rates) AS seen FROM input",
                        List.of()),
                Map.of(),
                Map.of(
                        "day-rates",
                        new SqlRequest.Others(
                                List.of("rates.parquet"),
                                List.of("f-g1", "f-g3"),
                                Optional.empty(),
                                Map.of("f-g1", ended))));

        assertThat(run.read("seen", SqlProcess.result(0), "_row")).containsExactly(List.of("202 " + (1062 + 1128)));
    }
}
