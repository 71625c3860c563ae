package io.landfall.local.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.LocalSettings;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DoctorTest {
    @TempDir
    private Path root;

    @Test
    void warnsOfEveryJavaBut25() {
        assertThat(Stream.of("25.0.3", "26.0.1", "29"))
                .extracting(version ->
                        MachineChecks.java(Runtime.Version.parse(version)).level())
                .containsExactly(Diagnosis.Level.OK, Diagnosis.Level.WARNING, Diagnosis.Level.WARNING);
    }

    @Test
    void namesTheSettingOfAPortInUse() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Diagnosis ports = MachineChecks.ports(system(Map.of("LANDFALL_PORT_WEB", "" + taken.getLocalPort())));

            assertThat(ports.level()).isEqualTo(Diagnosis.Level.PROBLEM);
            assertThat(ports.text()).contains("port " + taken.getLocalPort(), "LANDFALL_PORT_WEB");
        }
    }

    @Test
    void judgesABackupByItsFolderAgeAndDisk() throws Exception {
        FolderChecks checks = new FolderChecks(system(Map.of("LANDFALL_BACKUP", "backups")));
        Instant now = Instant.parse("2026-06-03T12:00:00Z");
        assertThat(checks.backup(now).text()).contains("make it, or mount it");
        Files.createDirectories(root.resolve("backups/incomplete"));
        assertThat(checks.backup(now).text()).contains("none yet");
        Files.createDirectories(root.resolve("backups/2026-06-01T03-00-00Z"));
        assertThat(checks.backup(now).text()).contains("57 h old");
        assertThat(checks.backup(now).level()).isEqualTo(Diagnosis.Level.PROBLEM);
        Files.createDirectories(root.resolve("backups/2026-06-03T03-00-00Z"));
        assertThat(checks.backup(now).text()).contains("9 h old", "on the disk of the data");
    }

    @Test
    void warnsOfASettleTimeThatIsTooShortForTheCloud() throws Exception {
        assertThat(new FolderChecks(system(Map.of("LANDFALL_REMOTE", "cloud:landfall")))
                        .settleTime()
                        .text())
                .isEqualTo("30.0 s; the mount keeps a listing for 10 s");
        assertThat(new FolderChecks(system(Map.of("LANDFALL_REMOTE", "cloud:landfall", "LANDFALL_SETTLE", "2s")))
                        .settleTime()
                        .level())
                .isEqualTo(Diagnosis.Level.WARNING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "secret",
                "/mnt/secret",
                "--secret:x",
                ":webdav,pass=secret:",
                "a,pass=secret:b",
                "https://secret"
            })
    void refusesWhatIsNoRemoteWithoutRepeatingIt(String remote) {
        assertThatThrownBy(() -> system(Map.of("LANDFALL_REMOTE", remote)))
                .hasMessageContaining("LANDFALL_REMOTE: must be")
                .hasMessageNotContaining("secret");
    }

    private LandfallSystem system(Map<String, String> settings) {
        return new LandfallSystem(LocalSettings.of(new Home(root), settings));
    }
}
