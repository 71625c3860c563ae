package io.landfall.local.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.deployer.status.StatusReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code status} reports of the folders that the settings name. */
class FolderStatusTest {
    @TempDir
    private Path root;

    @BeforeEach
    void makeTheTree() throws IOException {
        Files.createDirectory(root.resolve("datasets"));
        Files.createDirectory(root.resolve("reports"));
        Files.createFile(root.resolve("file"));
    }

    @Test
    void missesNoFolderBeforeTheFirstStart() throws Exception {
        assertThat(problems(Map.of())).isEmpty();
    }

    @Test
    void reportsAnInboxThatIsGone() throws Exception {
        Files.createDirectories(root.resolve("var/hdfs"));
        Files.createDirectories(root.resolve("var/outbox"));

        assertThat(problems(Map.of()))
                .containsExactly("LANDFALL_INBOX=" + root + "/var/inbox: no such folder; make it, or mount it first");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"LANDFALL_INBOX", "LANDFALL_OUTBOX", "LANDFALL_REPORTS", "LANDFALL_DATASETS", "LANDFALL_VAR"})
    void namesTheSettingOfAPathThatIsNoFolder(String setting) throws Exception {
        assertThat(problems(Map.of(setting, "file")))
                .contains(setting + "=" + root + "/file: not a folder; correct the setting");
        assertThat(problems(Map.of(setting, "file/below")))
                .contains(setting + "=" + root + "/file/below: no such folder; make it, or mount it first");
    }

    private List<String> problems(Map<String, String> environment) throws Exception {
        LandfallSystem system = new LandfallSystem(LocalSettings.of(new Home(root), environment));
        return new StatusReader(new LocalInstallation(system)).read().problems();
    }
}
