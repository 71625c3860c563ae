package io.landfall.local.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.local.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdUnitTest {
    private final String text = new SystemdUnit(Path.of("/home/a b/100% \"$x\""), "", "/usr/bin").text();

    @Test
    void escapesTheNameOfTheFolder() {
        assertThat(text).contains(" \"/home/a b/100%% \\\"$$x\\\"/landfall\" serve\n");
    }

    @Test
    @Tag("heavy")
    void systemdAcceptsItWhateverTheFolderIsCalled(@TempDir Path folder) throws Exception {
        if (Program.find("systemd-analyze").isEmpty() && !"true".equals(System.getenv("CI"))) {
            System.out.println("SKIPPED: the unit is verified with the package systemd");
            Assumptions.abort();
        }
        Path unit = Files.writeString(folder.resolve("landfall.service"), text);
        assertThat(Program.run(
                        List.of("systemd-analyze", "--user", "verify", unit.toString()),
                        Map.of("XDG_RUNTIME_DIR", folder.toString()),
                        Duration.ofMinutes(1)))
                .noneMatch(line -> line.contains("landfall.service"));
    }
}
