package io.landfall.chaos.files;

import io.landfall.samples.SampleRow;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A file that the run will drop. The same plan always gives the same bytes and the same rows.
 *
 * @param number from 1
 * @param dialect how it is written, and so its dataset
 * @param rows how many rows it has, the header not counted
 * @param seed decides on its content
 * @param mess how it differs from its contract
 */
public record PlannedFile(int number, Dialect dialect, int rows, long seed, Mess mess) {

    public static List<String> datasets() {
        return Stream.concat(Stream.of(Dialect.values()).map(Dialect::dataset), Stream.of(Mess.DATASET))
                .toList();
    }

    public String dataset() {
        return mess == Mess.NONE ? dialect.dataset() : Mess.DATASET;
    }
    /** Its name in the inbox. */
    public String name() {
        return "rows %04d.csv".formatted(number);
    }

    /** Its dataset and name, for people. */
    public String path() {
        return dataset() + "/" + name();
    }

    public long id(long row) {
        return number * 10_000_000L + row;
    }

    /** The names of its columns, in its order. */
    public List<String> columns() {
        return mess.table(this).columns().stream().map(column -> column.name()).toList();
    }

    public void write(OutputStream out) throws IOException {
        mess.table(this).write(out, seed, rows, Long.MAX_VALUE);
        out.write(mess.end(this));
    }

    /** Gives every row, in the file's order. */
    public void read(Consumer<SampleRow> reader) {
        mess.table(this).read(seed, rows, reader);
    }

    /** Whether a declared rule leaves a row out. */
    public boolean skips(SampleRow row) {
        return dialect == Dialect.SKIPPED
                && row.reject().isEmpty()
                && row.values().contains(Dialect.SKIPPED_KIND);
    }
}
