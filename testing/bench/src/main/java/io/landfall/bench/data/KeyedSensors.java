package io.landfall.bench.data;

import io.landfall.generator.SampleTables;
import io.landfall.samples.SampleColumn;
import io.landfall.samples.SampleRow;
import io.landfall.samples.SampleTable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The table {@code sensors} with its id as the key, and the two files of a merge. */
final class KeyedSensors {
    static final String DATASET = "keyed-sensors";
    static final String TABLE = "sensors";

    /** One valid row in so many updates an earlier one. */
    static final int ONE_UPDATE_IN = 10;

    private static final int ROWS = 1_000_000;
    private static final int EARLIER_PER_ROW = 20;
    private static final long FIRST_ID = 10_000_001;

    private final SampleTable table = SampleTables.of(TABLE);
    private final long rows;
    private final long seed;
    private long valid;

    KeyedSensors(double scale, long seed) {
        this.rows = Math.round(ROWS * scale);
        this.seed = seed;
    }

    static String contract() {
        SampleTable table = SampleTables.of(TABLE);
        List<SampleColumn> columns = new ArrayList<>(table.columns());
        SampleColumn id = columns.get(0);
        String type = id.type() + ", primaryKey: true";
        columns.set(0, new SampleColumn(id.name(), id.header(), type, id.rules(), id.values(), id.errors()));
        return new SampleTable(table.dialect(), columns, table.errors())
                .contract(DATASET, "landfall.filePattern: '**.csv'", "landfall.series: overlapping");
    }

    /** Writes the rows that are stored before the clock starts. All are valid. */
    SampleTable.Content writeEarlier(Path file) throws IOException {
        SampleTable.Content content;
        try (OutputStream out = Files.newOutputStream(file)) {
            content = table.withoutErrors().write(out, seed, EARLIER_PER_ROW * rows, Long.MAX_VALUE);
        }
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(1))));
        return content;
    }

    /** Writes the rows that follow them. The updates are spread evenly, so that no contestant can leave out a row group. */
    SampleTable.Content writeLater(Path file) throws IOException {
        SampleTable.Content content;
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write(table.columns().stream().map(SampleColumn::header).collect(Collectors.joining(",", "", "\n")));
            content = table.read(seed + 1, rows, row -> write(row, out));
        }
        return new SampleTable.Content(content.rows(), Files.size(file), content.rejects());
    }

    private void write(SampleRow row, Writer out) {
        String line = row.raw();
        boolean isValid = row.reject().stream().allMatch(error -> error.value().equals(MissingNumbers.WORD));
        if (isValid && ++valid % ONE_UPDATE_IN == 0) {
            line = (FIRST_ID + EARLIER_PER_ROW * (valid - 1)) + line.substring(line.indexOf(','));
        }
        try {
            out.append(line).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
