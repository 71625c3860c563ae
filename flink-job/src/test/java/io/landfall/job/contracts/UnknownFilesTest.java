package io.landfall.job.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.arrival.ArrivalNotice.UnknownFile;
import io.landfall.job.config.JobContracts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnknownFilesTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: %s
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: rpm, logicalType: integer}
            customProperties:
              - {property: landfall.filePattern, value: '*.csv'}
            """;

    @TempDir
    private Path folder;

    @Test
    void knowsAContractThatCameAMomentAfterTheLastFile() throws IOException {
        Hdfs hdfs = Hdfs.connect(folder.resolve("warehouse").toUri().toString());
        UnknownFiles unknown = new UnknownFiles(new JobContracts(() -> hdfs), hdfs, folder);
        ApplyContracts contracts = new ApplyContracts(hdfs, Clock.systemUTC());

        // The first round loads classes, and may take longer than contracts are cached.
        for (String dataset : List.of("engines", "pumps", "valves")) {
            UnknownFile file = new UnknownFile(dataset + "/a.yaml", 1, Instant.EPOCH, Instant.EPOCH);
            assertThat(unknown.examine(file)).isEmpty();

            byte[] yaml = CONTRACT.formatted(dataset).getBytes(StandardCharsets.UTF_8);
            contracts.apply(List.of(new Document(dataset + ".odcs.yaml", yaml)), "test");

            FileArrived arrived =
                    (FileArrived) unknown.examine(file).orElseThrow().data();
            assertThat(arrived.waitingFor())
                    .contains("a name that matches *.csv, as all files in the folder " + dataset + "; 'include "
                            + dataset + " a.yaml' takes it, and all other waiting and later files with its ending");
        }
    }
}
