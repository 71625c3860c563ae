package io.landfall.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.ChatServer;
import io.landfall.local.process.FreePorts;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorIT {
    @Test
    void triesTheServicesOfTheSettingsAndChangesNothing(@TempDir Path folder) throws Exception {
        int closed;
        try (FreePorts ports = new FreePorts()) {
            closed = ports.next();
        }
        try (ChatServer telegram = ChatServer.start(0, folder.resolve("telegram"), "right");
                LocalCluster cluster = LocalCluster.in(
                        folder.resolve("var"),
                        Map.of(
                                "LANDFALL_TELEGRAM_TOKEN",
                                "4711:wrong",
                                "LANDFALL_TELEGRAM_API",
                                "http://127.0.0.1:" + telegram.port(),
                                "LANDFALL_PROXY",
                                "http://127.0.0.1:" + closed,
                                "LANDFALL_MAIL_SERVER",
                                "smtp://127.0.0.1:" + closed,
                                "LANDFALL_MAIL_FROM",
                                "landfall@example.org"))) {
            LocalCluster.Said doctor = cluster.command("doctor");

            assertThat(doctor.out())
                    .containsPattern("ok +ports")
                    .containsPattern("problem +Telegram .*LANDFALL_TELEGRAM_TOKEN: refused")
                    .containsPattern("problem +proxy .*LANDFALL_PROXY")
                    .containsPattern("problem +SMTP .*can't be used")
                    .doesNotContain("4711:wrong");
            assertThat(doctor.exitCode()).isEqualTo(1);
            assertThat(folder.resolve("var")).doesNotExist();
        }
    }
}
