package io.landfall.job.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ProposedContract;
import io.landfall.job.arrival.ArrivalNotice.UnknownFile;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.contracts.DiscardProposal;
import io.landfall.job.control.order.Order;
import io.landfall.job.upgrade.HistoriesInForce;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        Hdfs hdfs = Hdfs.connect(Hdfs.scratchRoot(Files.createDirectories(folder.resolve("warehouse"))));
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

    private Hdfs withSales() throws IOException {
        return withSales("");
    }

    private Hdfs withSales(String properties) throws IOException {
        Hdfs hdfs = Hdfs.connect(Hdfs.scratchRoot(Files.createDirectories(folder.resolve("warehouse"))));
        String yaml = CONTRACT.formatted("sales") + "  - {property: landfall.inboxNames, value: [Sales, Form]}\n"
                + properties;
        new ApplyContracts(hdfs, Clock.systemUTC())
                .apply(List.of(new Document("sales.odcs.yaml", yaml.getBytes(StandardCharsets.UTF_8))), "test");
        return hdfs;
    }

    /** What a new file waits for. */
    private String send(Hdfs hdfs, String name, String rows) throws IOException {
        Files.writeString(folder.resolve(name), rows);
        return new UnknownFiles(new JobContracts(() -> hdfs), hdfs, folder)
                .examine(new UnknownFile(name, rows.length(), Instant.EPOCH, Instant.EPOCH))
                .flatMap(event -> ((FileArrived) event.data()).waitingFor())
                .orElse("");
    }

    private static Optional<SeriesRules.Kind> proposedSeries(Hdfs hdfs, String dataset) throws IOException {
        return Json.read(hdfs.readExisting(Layout.draft(dataset)), ProposedContract.class)
                .contract()
                .series()
                .map(SeriesRules::kind);
    }

    @Test
    void movesTheNamesThatRelease11MovedIfTheContractHasNoSeries() throws IOException {
        Hdfs hdfs = withSales();
        String[] names = {"Sales June 2026.csv", "Sales 2026 forecast.csv", "Form 2 North January.csv", "Form 2.csv"};
        for (String name : names) {
            assertThat(send(hdfs, name, "rpm\n1\n")).isEmpty();
        }
        assertThat(send(hdfs, "Sales plan.csv", "rpm\n1\n")).contains("move it into sales if it belongs there");
        assertThat(folder.resolve("sales").toFile().list()).containsExactlyInAnyOrder(names);
    }

    @Test
    void movesAFileOnlyIfItsNameDiffersInNothingButThePeriod() throws IOException {
        HistoriesInForce.beginIfNew(
                Hdfs.connect(Hdfs.scratchRoot(Files.createDirectories(folder.resolve("warehouse")))));
        Hdfs hdfs = withSales("  - {property: landfall.series, value: additions}\n");
        assertThat(send(hdfs, "Sales June 2026.csv", "rpm\n1\n")).isEmpty();
        for (String name : List.of("Sales 2026 forecast.csv", "Form 2 North January.csv", "Form 2.csv")) {
            assertThat(send(hdfs, name, "rpm\n1\n")).contains("move it into sales if it belongs there");
        }
        assertThat(folder.resolve("sales").toFile().list()).containsExactly("Sales June 2026.csv");
    }

    @Test
    void aDiscardedProposalTakesItsFilesOutOfTheInbox() throws Exception {
        Hdfs hdfs = withSales();
        Files.createDirectory(folder.resolve("Pay"));
        send(hdfs, "Pay/north.csv", "day,amount\n2026-01-13,5\n");
        send(hdfs, "Pay/south.csv", "day,amount\n2026-01-14,8\n");
        assertThat(hdfs.exists(Layout.draft("pay"))).isTrue();

        new DiscardProposal(hdfs, folder.toString())
                .carryOut(new Order("order", "discard", Map.of("dataset", "pay"), "test"));

        assertThat(hdfs.exists(Layout.draft("pay"))).isFalse();
        assertThat(folder.resolve("Pay")).isEmptyDirectory();
        assertThat(folder.resolve(".discarded/pay/Pay").toFile().list())
                .containsExactlyInAnyOrder("north.csv", "south.csv");
    }

    @Test
    void proposesADatasetForAFileThatWasSentAsNew() throws IOException {
        Hdfs hdfs = withSales();
        Files.createFile(folder.resolve(InboxNames.newMarker("Sales 2026.csv")));
        assertThat(send(hdfs, "Sales 2026.csv", "rpm\n1\n")).contains("sales-2", "same columns as sales");
        assertThat(send(hdfs, "Sales 2026.csv", "rpm\n1\n"))
                .as("reported again")
                .contains("sales-2");
        assertThat(proposedSeries(hdfs, "sales-2")).contains(SeriesRules.Kind.ADDITIONS);
    }

    @Test
    void proposesTheSeriesThatASecondFileShowsButNoneDuringAnUpgrade() throws IOException {
        Hdfs hdfs = withSales();
        String rows = "day,amount\n2026-01-13,5\n2026-01-14,8\n";
        send(hdfs, "year-2026-01-14.csv", rows);
        send(hdfs, "year-2026-01-15.csv", rows + "2026-01-15,2\n");
        assertThat(proposedSeries(hdfs, "year")).contains(SeriesRules.Kind.CUMULATIVE);

        hdfs.write("ledger/sales/a.jsonl", new byte[0]);
        send(hdfs, "other.csv", rows);
        assertThat(proposedSeries(hdfs, "other")).isEmpty();
    }
}
