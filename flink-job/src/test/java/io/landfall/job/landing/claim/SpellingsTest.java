package io.landfall.job.landing.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.text.Glob;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A name with composed letters, and the same name as macOS writes it. */
class SpellingsTest {
    private static final String WINDOWS = "ма\u0439/отч\u0451т.csv";
    private static final String MAC = "маи\u0306/отче\u0308т.csv";
    private static final String MIXED = "ма\u0439/отче\u0308т.csv";

    @TempDir
    Path root;

    private static SettledFile file(String name, int second) {
        Instant time = Instant.ofEpochSecond(second);
        return new SettledFile("notes", "0".repeat(64), name, 5, time, time, Optional.empty(), List.of());
    }

    /** The generation that the first of some files gets. */
    private String claim(SettledFile... files) throws IOException {
        return new ClaimFiles(Hdfs.connect(Hdfs.scratchRoot(root)))
                .claim("notes", List.of(files)).stream()
                        .flatMap(claim -> claim.files().stream())
                        .map(ClaimedFile::file)
                        .filter(file -> file.name().equals(files[0].name()))
                        .findFirst()
                        .orElseThrow()
                        .key();
    }

    @ParameterizedTest
    @CsvSource({WINDOWS + "," + MAC, MAC + "," + WINDOWS, MIXED + "," + MAC})
    void anotherSpellingIsTheNextGenerationAlsoInUnitsOfMany(String first, String second) throws IOException {
        String id = FileRef.idOf("notes", first);
        for (int replay = 0; replay < 2; replay++) {
            assertThat(claim(file(first, 1), file("a.csv", 1))).isEqualTo(id + "-g1");
            assertThat(claim(file(second, 2), file("b.csv", 2), file("c.csv", 2)))
                    .isEqualTo(id + "-g2");
        }
    }

    @ParameterizedTest
    @CsvSource({WINDOWS + "," + MAC, MAC + "," + WINDOWS})
    void theNewerOfTwoThatSettleTogetherCounts(String older, String newer) throws IOException {
        assertThat(claim(file(newer, 2), file(older, 1))).isEqualTo(FileRef.idOf("notes", older) + "-g2");
    }

    @Test
    void filesThatAnEarlierReleaseKeptApartKeepTheirIds() throws IOException {
        for (String name : List.of(WINDOWS, MAC)) {
            FileRef first = new FileRef("notes", FileRef.idOf("notes", name), 1, name);
            Claim claim = Claim.of(ClaimedFile.of(first, file(name, 1), new LastingAnswers(List.of())), "0".repeat(64));
            Hdfs.connect(Hdfs.scratchRoot(root)).write(Layout.claim(claim.unit()), Json.bytes(claim));
        }
        for (String name : List.of(WINDOWS, MAC)) {
            assertThat(claim(file(name, 2))).isEqualTo(FileRef.idOf("notes", name) + "-g2");
        }
    }

    @Test
    void patternsMatchEverySpelling() {
        for (String glob : List.of(WINDOWS, MAC, "ма?/отч[её]т*")) {
            assertThat(List.of(WINDOWS, MAC, MIXED)).allMatch(Glob.of(glob)::matches);
        }
        assertThat(Glob.of("*/отче*").matches(MAC)).isFalse();
    }
}
