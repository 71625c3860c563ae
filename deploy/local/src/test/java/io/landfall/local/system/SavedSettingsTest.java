package io.landfall.local.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedSettingsTest {
    @Test
    void namesWhatWasAddedChangedOrRemovedSinceTheLastStart(@TempDir Path root) throws IOException {
        Home home = new Home(root);
        LocalSettings first = LocalSettings.of(home, Map.of("LANDFALL_SETTLE", "3s", "LANDFALL_METRICS", "on"));
        assertThat(SavedSettings.changed(first)).isEmpty();

        SavedSettings.save(first);

        assertThat(SavedSettings.changed(first)).isEmpty();
        assertThat(SavedSettings.changed(
                        LocalSettings.of(home, Map.of("LANDFALL_SETTLE", "4s", "LANDFALL_LANGUAGE", "ru"))))
                .containsExactly("LANDFALL_LANGUAGE", "LANDFALL_METRICS", "LANDFALL_SETTLE");
    }
}
