package io.landfall.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseFixtureTest {
    @ParameterizedTest
    @CsvSource({
        "1.1.0 1.2.0, [Unreleased], 1.2.0",
        "1.1.0 1.2.0, [1.3.0] - 2027-02-01, 1.2.0",
        "1.1.0 1.2.0 1.3.0, [1.3.0] - 2027-02-01, 1.2.0",
        "1.1.0 1.2.0 1.3.0, [Unreleased], 1.3.0"
    })
    void thePreviousOneIsTheNewestThatThisCodeDidNotWrite(String versions, String section, String expected) {
        List<ReleaseFixture> all =
                Stream.of(versions.split(" ", -1)).map(ReleaseFixture::new).toList();
        String changelog = "# Changelog\n\n## " + section + "\n\n## [1.2.0] - 2026-12-31\n";

        assertThat(ReleaseFixture.previous(all, changelog).version()).isEqualTo(expected);
    }
}
