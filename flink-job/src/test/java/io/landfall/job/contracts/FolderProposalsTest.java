package io.landfall.job.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ProposedContract;
import io.landfall.job.arrival.ArrivalNotice.UnknownFile;
import io.landfall.job.arrival.FolderRules;
import io.landfall.job.config.JobContracts;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderProposalsTest {
    private static final String SOLD = "Day,Customer,Amount\n2026-01-14,Inn,7\n";
    private static final String STOCK = "Shelf,Item,Pieces\nA,Tea,3\n";

    private Path inbox;
    private Hdfs hdfs;
    private JobContracts contracts;
    private UnknownFiles unknown;

    @BeforeEach
    void hasAnEmptyInbox(@TempDir Path folder) throws IOException {
        inbox = Files.createDirectory(folder.resolve("inbox"));
        Hdfs store = Hdfs.connect(Hdfs.scratchRoot(Files.createDirectories(folder.resolve("warehouse"))));
        hdfs = store;
        contracts = new JobContracts(() -> store);
        unknown = new UnknownFiles(contracts, hdfs, inbox);
    }

    private void put(String path, String text) throws IOException {
        Files.createDirectories(inbox.resolve(path).getParent());
        Files.writeString(inbox.resolve(path), text);
    }

    /** The dataset under which a file waits; empty if it does not wait. */
    private String report(String path) throws IOException {
        Path file = inbox.resolve(path);
        return unknown.examine(new UnknownFile(
                        path, Files.size(file), Files.getLastModifiedTime(file).toInstant(), Instant.EPOCH))
                .map(event -> ((FileArrived) event.data()).file().dataset())
                .orElse("");
    }

    private ProposedContract proposal(String dataset) throws IOException {
        return Json.read(hdfs.readExisting(Layout.draft(dataset)), ProposedContract.class);
    }

    private void accept(String dataset) throws IOException {
        new ApplyContracts(hdfs, Clock.systemUTC())
                .apply(
                        List.of(new Document(
                                dataset + ".odcs.yaml", proposal(dataset).document())),
                        "test");
        hdfs.delete(Layout.draft(dataset));
    }

    private List<String> takers(String name) throws IOException {
        return contracts.latest().byDataset().values().stream()
                .filter(contract -> FolderRules.claims(contract).test(name))
                .map(DatasetContract::dataset)
                .toList();
    }

    @Test
    void proposesThirtyFoldersAsSenders() throws IOException {
        for (int shop = 1; shop <= 30; shop++) {
            for (String month : List.of("2026-01", "2026-02")) {
                put(
                        "Sales/Shop " + shop + "/" + month + ".csv",
                        "Day,Customer,Amount\n" + month + "-14,Inn," + 7 * shop + "\n");
            }
        }

        assertThat(proposal(report("Sales/Shop 1/2026-01.csv"))
                        .contract()
                        .senders()
                        .names())
                .hasSize(30);
    }

    @Test
    void draftsOnceFromAllFilesThatAreThere() throws IOException {
        put("Продажи/январь.csv", SOLD);
        put("Продажи/2025/декабрь.csv", "Day,Customer,Amount,Bags\n2025-12-14,Inn,7,1\n");
        put("Продажи/README.md", "# Sales\n");
        put("Продажи/пусто.csv", "");

        assertThat(report("Продажи/январь.csv")).isEqualTo("prodazhi");
        ProposedContract first = proposal("prodazhi");
        assertThat(List.of(first.contract().title(), first.contract().folder())).containsOnly("Продажи");
        assertThat(first.contract().columns()).extracting(Column::source).contains("Bags");
        assertThat(first.contract().arrival().exclude()).containsExactly("README.md");
        assertThat(first.files()).as("files to move").isEmpty();
        assertThat(first.survey().orElseThrow().unfit())
                .extracting(Survey.Remark::name)
                .containsExactly("пусто.csv", "README.md");

        put("Продажи/февраль.csv", "Day,Customer,Amount,Boxes\n2026-02-14,Inn,7,1\n");
        assertThat(report("Продажи/2025/декабрь.csv")).isEqualTo("prodazhi");
        assertThat(report("Продажи/README.md")).isEmpty();
        assertThat(proposal("prodazhi"))
                .as("after the reports of files that it has seen")
                .isEqualTo(first);

        assertThat(report("Продажи/февраль.csv")).isEqualTo("prodazhi");
        assertThat(proposal("prodazhi").contract().columns())
                .extracting(Column::source)
                .contains("Bags", "Boxes");
    }

    @Test
    void keepsWhatAPersonChangedWhenMoreFilesCome() throws IOException {
        put("shop/a.csv", SOLD);
        report("shop/a.csv");
        hdfs.write(
                Layout.draft("shop"),
                Json.bytes(proposal("shop").withEdit(List.of(Edit.of("amount", Attribute.TITLE, "Takings")))));

        put("shop/b.csv", "Day,Customer,Amount,Bags\n2026-02-14,Inn,7,1\n");
        report("shop/b.csv");

        assertThat(proposal("shop").contract().columns())
                .extracting(Column::title)
                .containsExactly("Day", "Customer", "Takings", "Bags");
    }

    @Test
    void givesFoldersInOtherAlphabetsADatasetEach() throws IOException {
        put("销售/a.csv", SOLD);
        put("库存/a.csv", STOCK);

        assertThat(List.of(report("销售/a.csv"), report("库存/a.csv"))).containsExactly("dataset", "dataset-2");
        assertThat(proposal("dataset-2").contract().title()).isEqualTo("库存");
    }

    @Test
    void givesEachFileOfASharedFolderToTheDatasetWhoseTableItHas() throws IOException {
        put("Shop/sold 2026-01.csv", SOLD);
        put("Shop/stock 2026-01.csv", STOCK);
        assertThat(report("Shop/sold 2026-01.csv")).isEqualTo("shop-sold");
        assertThat(report("Shop/stock 2026-01.csv")).isEqualTo("shop-stock");

        accept("shop-sold");
        assertThat(takers("stock 2026-01.csv")).isEmpty();
        assertThat(report("Shop/stock 2026-01.csv")).isEqualTo("shop-stock");
        accept("shop-stock");
        assertThat(takers("old/sold 2025-12.csv")).containsExactly("shop-sold");

        put("Shop/count.csv", STOCK);
        put("Shop/staff.csv", "Name,Hours\nAda,8\n");
        assertThat(report("Shop/count.csv")).isEmpty();
        assertThat(takers("count.csv")).containsExactly("shop-stock");
        assertThat(report("Shop/staff.csv")).isEqualTo("shop-staff");
    }

    @Test
    void givesPlanAndActualADatasetEachThoughTheirHeadersAreEqual() throws IOException {
        put("Shop/plan 2026-01.csv", SOLD);
        put("Shop/actual 2026-01.csv", SOLD.replace(",7", ",9"));
        assertThat(report("Shop/plan 2026-01.csv")).isEqualTo("shop-plan");

        accept("shop-plan");
        put("Shop/actual 2026-02.csv", SOLD.replace("-01-", "-02-"));
        assertThat(report("Shop/actual 2026-02.csv")).isEqualTo("shop-actual");
        accept("shop-actual");
        assertThat(takers("plan 2026-03.csv")).containsExactly("shop-plan");
        assertThat(takers("actual 2026-03.csv")).containsExactly("shop-actual");
    }
}
