package io.landfall.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManyKeysTest {
    private static final long PRIME = 5_000_011;
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: parcels
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: id, logicalType: integer, primaryKey: true}
                  - {name: turn, logicalType: integer, transformLogic: turn * 2}
            """;

    @Test
    @Tag("heavy")
    void sealsTheFirstRowOfEachKeyOfAFileWithTwoSplits(@TempDir Path folder, @TempDir Path scratch) throws Exception {
        String contract =
                CONTRACT.replace(", transformLogic: turn * 2", "") + "      - {name: note, logicalType: string}\n";
        try (Writer out = Files.newBufferedWriter(folder.resolve("a.csv"))) {
            out.write("id,turn,note\n");
            for (int n = 0; n < 70_010; n++) {
                out.write(n % 70_000 + "," + (1 + n / 70_000) + "," + "x".repeat(500) + "\n");
            }
        }

        try (DirectRun run = new DirectRun(folder, contract.getBytes(UTF_8), scratch)) {
            assertThat(run.rows("count(*), max(turn)")).containsExactly("70000|1");
        }
        try (Stream<Path> files = Files.walk(scratch.resolve("store/curated"))) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(2);
        }
    }

    @Test
    @Tag("heavy")
    void rejectsTheKeysThatATableInAnotherSplitHas(@TempDir Path folder, @TempDir Path scratch) throws Exception {
        String contract =
                CONTRACT.replace(", transformLogic: turn * 2", "") + "      - {name: note, logicalType: string}\n";
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("a.zip")))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (int turn = 1; turn <= 3; turn++) {
                zip.putNextEntry(new ZipEntry(turn + ".csv"));
                zip.write("id,turn,note\n".getBytes(UTF_8));
                // Each table repeats the last ten keys of the one before.
                for (int id = 3_000 * turn; id < 3_000 * turn + 3_010; id++) {
                    zip.write((id + "," + turn + "," + "x".repeat(4_000) + "\n").getBytes(UTF_8));
                }
            }
        }
        String zipped = contract + "customProperties: [{property: landfall.filePattern, value: '**'}]\n";

        try (DirectRun run = new DirectRun(folder, zipped.getBytes(UTF_8), scratch)) {
            assertThat(run.rows("count(*), count(DISTINCT id), sum(turn)")).containsExactly("9010|9010|18010");
        }
        try (Stream<Path> files = Files.walk(scratch.resolve("store/curated"))) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(2);
        }
    }

    @Test
    @Tag("long")
    void givesSqlTheFirstRowOfEachOfMillionsOfShuffledKeys(@TempDir Path folder, @TempDir Path scratch)
            throws Exception {
        try (Writer out = Files.newBufferedWriter(folder.resolve("a.csv"))) {
            out.write("id,turn\n");
            for (long n = 0; n < PRIME + 3_000; n++) {
                out.write(n * 1_234_567 % PRIME + "," + (1 + n / PRIME) + "\n");
            }
        }

        try (DirectRun run = new DirectRun(folder, CONTRACT.getBytes(UTF_8), scratch)) {
            assertThat(run.rows("count(*), sum(id), max(turn)"))
                    .containsExactly(PRIME + "|" + PRIME * (PRIME - 1) / 2 + "|2");
        }
        try (Stream<Path> files = Files.walk(scratch)) {
            assertThat(files).noneMatch(file -> file.toString().endsWith(".tmp"));
        }
    }
}
