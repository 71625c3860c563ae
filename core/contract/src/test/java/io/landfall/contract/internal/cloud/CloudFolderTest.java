package io.landfall.contract.internal.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloudFolderTest {
    private int second;

    private List<Integer> checks(String type) {
        CloudFolder folder = new CloudFolder(() -> type, () -> Instant.ofEpochSecond(second));
        List<Integer> due = new ArrayList<>();
        for (second = 0; second < 1000; second++) {
            if (folder.isDue(second < 700 ? "one report" : "two reports")) {
                due.add(second);
            }
        }
        return due;
    }

    @Test
    void checksACloudAfterAChangeAndThenRarely() {
        assertThat(checks("fuse.rclone")).containsExactly(0, 15, 615, 700, 715);
    }

    @Test
    void alwaysChecksADisk() {
        assertThat(checks("ext4")).hasSize(1000);
    }
}
