package io.landfall.job.ledger;

import static io.landfall.job.ledger.StoredSales.DATASET;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.history.decision.Step;
import io.landfall.job.ledger.log.UnsettledPaths;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreadableLedgerTest {
    @Test
    void followsAChangeOnceTheDamagedEntryIsRestoredAndStopsNoOtherFile(@TempDir Path folder) throws Exception {
        StoredSales sales = StoredSales.local(folder, "");
        Commits process = sales.process();
        sales.seal(process, sales.next("a", "1,1\n2,1"));
        LedgerEntry entry = sales.hdfs.ledger().counting(DATASET).get(0);
        String path = entry.file().fileId();
        byte[] intact = sales.hdfs.readExisting(entry.path());
        UnsettledPaths unsettled = new UnsettledPaths(sales.hdfs, DATASET);

        sales.hdfs.write(entry.path(), "{damaged".getBytes(StandardCharsets.UTF_8));
        sales.command(process, new Step.Withdraw(path));
        sales.seal(process, sales.next("b", "3,1"));
        sales.follow(process, process.catchUp(DATASET));
        assertThat(sales.counting()).containsExactly("b");
        assertThat(unsettled.all()).containsExactly(path);

        sales.hdfs.write(entry.path(), intact);
        Commits restarted = sales.process();
        sales.follow(restarted, restarted.catchUp(DATASET));
        assertThat(sales.hdfs.ledger().counting(DATASET))
                .map(each -> each.file().name())
                .containsExactly("b");
        assertThat(unsettled.all()).isEmpty();
    }
}
