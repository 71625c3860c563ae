package io.landfall.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.settings.Settings;
import io.landfall.servers.FolderAsHdfs;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublishMainTest {
    @Test
    void targetsThatAreOffHaveNoThreadAndNoLag(@TempDir Path folder) throws Exception {
        try (FolderAsHdfs files = new FolderAsHdfs(folder)) {
            Settings settings = Settings.of(Map.of(
                    "LANDFALL_POSTGRES",
                    "off",
                    "LANDFALL_WEBHDFS",
                    files.address().toString(),
                    "LANDFALL_HDFS",
                    "hdfs://" + files.address().getAuthority() + "/landfall"));

            assertThat(PublishMain.threads(settings)).map(Thread::getName).containsExactly("files", "watch", "notes");
        }
        for (String target : List.of("database", "cassandra")) {
            ObjectName bean = new ObjectName("io.landfall:type=Publish_" + target);
            assertThat(ManagementFactory.getPlatformMBeanServer().getAttribute(bean, "LagSeconds"))
                    .isEqualTo(0.0);
        }
    }
}
