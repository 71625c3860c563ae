package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.Layout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run without Flink reads a large file where it is. */
class LargeFileAtRestTest {
    private static final int ROWS = 50_000;
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: notes
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: note, logicalType: string}
                  - {name: pieces, logicalType: integer}
            """;

    @Test
    void storesItsRowsWithoutACopy(@TempDir Path folder, @TempDir Path scratch) throws Exception {
        StringBuilder text = new StringBuilder("note,pieces\n");
        for (int row = 1; row <= ROWS; row++) {
            text.append("long note ".repeat(18))
                    .append(row)
                    .append(',')
                    .append(row % 2 + 3)
                    .append('\n');
        }
        Path file = Files.writeString(folder.resolve("notes.csv"), text);

        try (DirectRun run = new DirectRun(folder, CONTRACT.getBytes(StandardCharsets.UTF_8), scratch);
                Stream<Path> raw = Files.walk(scratch.resolve("store").resolve(Layout.RAW))) {
            assertThat(run.rows("sum(pieces)")).containsExactly(String.valueOf(7 * ROWS / 2));
            assertThat(raw.mapToLong(path -> path.toFile().length()).sum()).isLessThan(1 << 20);
        }
        assertThat(file).hasSize(text.length());
    }
}
