package io.landfall.engine.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.disk.FolderTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildJvmTest {
    @Test
    void reachesAJarWhosePathHasAColonAndLeavesItThere(@TempDir Path flink, @TempDir Path temporary)
            throws IOException {
        Path folder = Files.createDirectory(flink.resolve("tm_host:6122"));
        Path jar = Files.writeString(folder.resolve("blob"), "classes");
        Path home = Files.createDirectory(temporary.resolve("home"));

        Path entry = ChildJvm.entry(jar, home);

        assertThat(entry.toString()).doesNotContain(":");
        assertThat(entry).hasContent("classes");
        FolderTree.remove(home);
        assertThat(jar).exists();
    }
}
