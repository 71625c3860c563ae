package io.landfall.samples;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A table whose rows are generated: the same seed gives the same bytes. What must be stored and reported of each row is
 * known from how it was made.
 *
 * @param columns in the order of the file
 * @param errors the error of the next row, {@link SampleError#NONE} for a good one
 */
public record SampleTable(TextDialect dialect, List<SampleColumn> columns, Function<RowWriter, SampleError> errors) {

    /**
     * What a file holds.
     *
     * @param rows the header not counted
     * @param rejects bad rows by {@code <column>:<rule>}
     */
    public record Content(long rows, long bytes, Map<String, Long> rejects) {}

    /** A table in which one row in so many is bad: by an error of a column, or by one of these. */
    public static SampleTable withErrors(
            int oneIn, TextDialect dialect, List<SampleColumn> columns, SampleError... others) {
        List<SampleError> errors = new ArrayList<>(List.of(others));
        columns.forEach(column -> column.errors().forEach(error -> errors.add(error.in(dialect))));
        return new SampleTable(
                dialect, columns, row -> row.once(oneIn) ? errors.get(row.below(errors.size())) : SampleError.NONE);
    }

    public SampleTable withoutRules() {
        return new SampleTable(
                dialect, columns.stream().map(SampleColumn::withoutRules).toList(), errors);
    }

    /** The same table with good rows only. */
    public SampleTable withoutErrors() {
        return new SampleTable(dialect, columns, row -> SampleError.NONE);
    }

    /** Writes a file that ends after so many rows, or with the row that makes it so many bytes long. */
    public Content write(OutputStream out, long seed, long rows, long bytes) throws IOException {
        return write(out, seed, rows, bytes, null);
    }

    /** Writes a file of so many rows, and gives each to the reader. */
    public Content write(OutputStream out, long seed, long rows, Consumer<SampleRow> reader) throws IOException {
        return write(out, seed, rows, Long.MAX_VALUE, reader);
    }

    /** Gives each row of the file that {@link #write} makes. */
    public Content read(long seed, long rows, Consumer<SampleRow> reader) {
        try {
            return write(OutputStream.nullOutputStream(), seed, rows, reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Content write(OutputStream out, long seed, long rows, long bytes, @Nullable Consumer<SampleRow> reader)
            throws IOException {
        RowWriter row = new RowWriter(out, dialect, columns.size(), seed);
        long line = 1 + head(row);
        SampleColumn[] fields = columns.toArray(SampleColumn[]::new);
        Map<String, Long> rejects = new TreeMap<>();
        while (row.number() < rows && row.bytes() < bytes) {
            row.startRow();
            int before = row.position();
            between(row);
            int start = row.position();
            SampleError error = errors.apply(row);
            fields(row, fields, error, reader != null);
            if (error.isBad()) {
                rejects.merge(error.reject().key(), 1L, Long::sum);
            }
            if (reader != null) {
                Optional<SampleError.Reject> reject = error.isBad() ? Optional.of(error.reject()) : Optional.empty();
                long from = line + row.lineBreaks(before, start);
                reader.accept(new SampleRow(row.number(), from, row.text(start), row.values(), reject));
                line = from + 1 + row.lineBreaks(start, row.position());
            }
            row.lineEnd();
        }
        end(row);
        row.flush();
        return new Content(row.number(), row.bytes(), rejects);
    }

    /** Writes the fields of a row. What an error replaces is drawn as well, so that the other rows stay the same. */
    private static void fields(RowWriter row, SampleColumn[] fields, SampleError error, boolean read) {
        int count = error.rule().equals("columns") ? Integer.parseInt(error.text()) : fields.length;
        int end = -1;
        for (int i = 0; i < fields.length; i++) {
            end = i == count ? row.position() : end;
            row.startField(i);
            for (int more = fields.length; more < count && i == fields.length - 1; more++) {
                row.decimal(0, 2).sign(row.delimiter());
            }
            fields[i].values().accept(row);
            if (error.field().equals(fields[i].name())) {
                row.replaceField(error);
            }
            if (read) {
                row.keepValue();
            }
        }
        row.cut(end < 0 ? row.position() : end);
    }

    /** Writes what stands in front of the rows. Returns the number of its lines. */
    private long head(RowWriter row) {
        if (dialect.varied() && dialect.charset().name().startsWith("UTF-") && row.once(2)) {
            row.bytes("\uFEFF".getBytes(dialect.charset()));
        }
        for (String line : dialect.frame().above()) {
            row.written(line, "");
            row.lineEnd();
        }
        for (int i = 0; i < dialect.frame().headers(); i++) {
            between(row);
            for (int c = 0; c < columns.size(); c++) {
                row.startField(c);
                row.text(columns.get(c).header());
            }
            row.lineEnd();
        }
        return row.lineBreaks(0, row.position());
    }

    /** Ends the file, at times without a line end. */
    private void end(RowWriter row) {
        if (!dialect.frame().trailer().isEmpty()) {
            between(row);
            row.written(dialect.frame().trailer() + dialect.delimiter() + row.number(), "");
            row.lineEnd();
        }
        if (dialect.varied() && row.number() > 0 && row.once(2)) {
            row.cut(row.position() - dialect.lineEnd().length());
        } else {
            between(row);
        }
    }

    /** Writes empty lines and comments at times. */
    private void between(RowWriter row) {
        while (dialect.varied() && row.once(6)) {
            if (dialect.comment() != TextDialect.NONE && row.once(2)) {
                char[] signs = {dialect.delimiter(), 'x', dialect.quote(), dialect.escape()};
                row.sign(dialect.comment());
                for (int length = row.below(6); length > 0; length--) {
                    char sign = signs[row.below(signs.length)];
                    row.sign(sign == TextDialect.NONE ? '-' : sign);
                }
            }
            row.lineEnd();
        }
    }

    /**
     * The contract that declares the table.
     *
     * @param properties further custom properties, {@code name: value} each
     */
    public String contract(String id, String... properties) {
        String declared = columns.stream()
                .map(column -> "      - " + column.declared() + "\n")
                .collect(Collectors.joining());
        StringBuilder text = new StringBuilder("""
                apiVersion: v3.1.0
                kind: DataContract
                id: %s
                name: Generated rows, %s
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    logicalType: object
                    properties:
                %scustomProperties:
                  - {property: landfall.csv, value: %s}
                """.formatted(id, id, declared, dialect.declared()));
        for (String property : properties) {
            String[] parts = property.split(": ", 2);
            text.append("  - {property: %s, value: %s}\n".formatted(parts[0], parts[1]));
        }
        return text.toString();
    }
}
