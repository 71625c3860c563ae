package io.landfall.deployer.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.layout.Layout;
import io.landfall.deployer.hdfs.FakeWebHdfs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskSpaceTest {
    @Test
    void warnsFirstThenLetsFilesWaitUntilThereIsClearlyRoom() throws Exception {
        try (FakeWebHdfs server = new FakeWebHdfs()) {
            server.put("control/full/_disk", "from a backup");
            WebHdfs hdfs = server.client();
            DiskSpace disk = new DiskSpace(hdfs);
            List<String> seen = new ArrayList<>();
            for (long megabytes : List.of(5_200, 5_000, 5_200, 2_000, 2_500, 2_600, 6_000)) {
                seen.add(disk.judge(megabytes << 20).state() + " "
                        + hdfs.list(Layout.FULL).size());
            }

            assertThat(seen)
                    .containsExactly(
                            "RUNNING 0", "FAILING 0", "FAILING 0", "DOWN 1", "DOWN 1", "FAILING 0", "RUNNING 0");
        }
    }
}
