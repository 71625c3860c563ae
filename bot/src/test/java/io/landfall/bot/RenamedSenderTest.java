package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RenamedSenderTest {
    @TempDir
    private Path folder;

    @Test
    void keepsALinkThatTheNewNameRevokes() throws Exception {
        String link;
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            link = new LinkedOffices(offices).link("North");
        }
        try (Offices offices =
                new Offices(folder, Offices.CONTRACT.replace("{name: North}", "{name: Nord, id: North}"))) {
            LinkedOffices linked = new LinkedOffices(offices);
            assertThat(offices.ask("GET", link, "").body()).contains("Nord");
            linked.revoke("Nord");
            assertThat(offices.ask("GET", link, "").statusCode()).isEqualTo(410);
        }
    }
}
