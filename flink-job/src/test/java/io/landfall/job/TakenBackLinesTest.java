package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.drafting.preview.LeftOutRequest;
import io.landfall.drafting.preview.TakeBackRequest;
import io.landfall.rows.hdfs.Hdfs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The worker finds the marks for lines of a stored statement, and the job saves them. */
class TakenBackLinesTest {
    private static final String MARKED =
            OfficeDataset.ADDITIONS + ", {property: landfall.marks, value: [{mark: no-data, like: {text: Deposit}}]}";

    @TempDir
    static Path folder;

    private static RunningJob job;
    private static Hdfs hdfs;

    @BeforeAll
    static void startsTheJob() throws Exception {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        Files.writeString(datasets.resolve("first.odcs.yaml"), OfficeDataset.contract("first", ""));
        job = RunningJob.direct(folder, datasets, Duration.ofMillis(100), 1 << 20);
        hdfs = job.store();
        job.runUntil("the history", () -> Upgrade.isFinished(hdfs));
    }

    @AfterAll
    static void stopsTheJob() {
        job.close();
    }

    private static OfficeDataset withoutDeposit(String name) throws Exception {
        OfficeDataset sales = new OfficeDataset(job, hdfs, name).apply(OfficeDataset.contract(name, MARKED));
        sales.send("a.csv", "A,03-01,11", "B,03-02,23", "Deposit,03-03,500");
        assertThat(sales.rows()).isEqualTo("A=11 B=23");
        return sales;
    }

    private static FileRef file(OfficeDataset sales) throws Exception {
        return hdfs.ledger()
                .newest(sales.name(), sales.id("a.csv"))
                .orElseThrow()
                .file();
    }

    private static void takeBack(OfficeDataset sales) throws Exception {
        TakeBackRequest.Marks marks = new TakeBackRequest(file(sales), Kind.MARKED).carryOut(hdfs);
        sales.done(
                "back",
                "edit",
                "fileId",
                "a.csv",
                "changes",
                Json.text(marks.edits()),
                "contractSha256",
                marks.contract());
    }

    @Test
    void theLinesOfAStatementAreListedAndBecomeRows() throws Exception {
        OfficeDataset sales = withoutDeposit("open");

        assertThat(new LeftOutRequest(file(sales), Kind.MARKED)
                        .carryOut(hdfs)
                        .parts()
                        .get(0)
                        .lines())
                .extracting(SheetView.Line::cells)
                .containsExactly(List.of("Deposit", "2026-03-03", "500"));
        takeBack(sales);

        assertThat(sales.rows()).isEqualTo("A=11 B=23 Deposit=500");
    }

    @Test
    void aClosedPeriodKeepsItsRowsUntilAnAdminAccepts() throws Exception {
        OfficeDataset sales = withoutDeposit("closed");
        sales.done("close", "close", "period", "2026-03");

        takeBack(sales);
        assertThat(sales.rows()).isEqualTo("A=11 B=23");

        sales.done("yes", "answer", "question", sales.question("a.csv"), "choice", "store");
        assertThat(sales.rows()).isEqualTo("A=11 B=23 Deposit=500");
    }
}
