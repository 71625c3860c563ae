package io.landfall.rows.csv;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.Column.Presence;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.rows.inspection.ContractsOf;
import io.landfall.samples.RowWriter;
import io.landfall.samples.SampleColumn;
import io.landfall.samples.SampleError;
import io.landfall.samples.SampleRow;
import io.landfall.samples.SampleTable;
import io.landfall.samples.TextDialect;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A random table of texts, written in a random dialect, and what must be read of it. */
final class RandomFile {
    private static final String NULL_WORD = "n/a";

    private final Random random;
    private final CsvDialect dialect;
    private final String letters;
    private final List<Column> columns = new ArrayList<>();
    private final List<Integer> fieldOfColumn = new ArrayList<>();
    private final List<SampleRow> rows = new ArrayList<>();
    private final byte[] bytes;

    /** Makes one; the same random numbers make the same file. */
    RandomFile(Random random) {
        this.random = random;
        String charset =
                oneOf("UTF-8", "UTF-8", "windows-1251", "KOI8-R", "ISO-8859-1", "UTF-16LE", "UTF-16BE", "US-ASCII");
        this.letters = letters(charset);
        this.dialect = dialect(charset);
        Charset written = Charset.forName(charset.startsWith("UTF-") ? "UTF-8" : charset);
        SampleTable table = table(written);
        declareColumns(table.columns());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            table.write(out, random.nextLong(), random.nextInt(9), rows::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.bytes = out.toString(written).getBytes(Charset.forName(charset));
    }

    private static String letters(String charset) {
        return switch (charset) {
            case "UTF-8", "UTF-16LE", "UTF-16BE" -> "abc жё€";
            case "windows-1251", "KOI8-R" -> "abc жёЖ";
            case "ISO-8859-1" -> "abc éüß";
            default -> "abcxyz ";
        };
    }

    private CsvDialect dialect(String charset) {
        List<Character> signs = new ArrayList<>(List.of(',', ';', '\t', '|', '"', '\'', '\\', '^', '#', '~', '%'));
        Collections.shuffle(signs, random);
        char delimiter = signs.get(0);
        char quote = random.nextInt(4) == 0 ? CsvDialect.NONE : signs.get(1);
        char escape = random.nextInt(3) == 0 ? signs.get(2) : CsvDialect.NONE;
        char comment = random.nextInt(3) == 0 ? signs.get(3) : CsvDialect.NONE;
        boolean header = random.nextInt(3) > 0;
        Optional<Trailer> trailer = random.nextInt(4) == 0
                ? Optional.of(new Trailer("END", random.nextBoolean() ? 2 : 0))
                : Optional.empty();
        return new CsvDialect(
                charset,
                delimiter,
                quote,
                escape,
                comment,
                new HeaderLayout(header, random.nextInt(3), header && random.nextInt(4) == 0, List.of()),
                '.',
                CsvDialect.NONE,
                List.of(NULL_WORD),
                trailer);
    }

    private SampleTable table(Charset charset) {
        List<String> above = new ArrayList<>();
        for (int i = 0; i < dialect.header().skipLines(); i++) {
            above.add(value().replaceAll("[\r\n]", "-"));
        }
        int headers = dialect.header().present() ? dialect.header().unitsLine() ? 2 : 1 : 0;
        String trailer = dialect.trailer().map(Trailer::prefix).orElse("");
        TextDialect written = new TextDialect(
                charset,
                dialect.delimiter(),
                dialect.quote(),
                dialect.escape(),
                dialect.comment(),
                oneOf("\n", "\r\n", "\r"),
                '.',
                NULL_WORD,
                new TextDialect.Frame(above, headers, trailer),
                true,
                true);
        List<SampleColumn> fields = new ArrayList<>();
        for (int count = 1 + random.nextInt(5); count > 0; count--) {
            String name = written.writable("n" + value().strip() + count, true);
            fields.add(new SampleColumn(name, name, "", List.of(), this::writeValue, List.of()));
        }
        return new SampleTable(written, fields, row -> SampleError.NONE);
    }

    private void writeValue(RowWriter row) {
        if (random.nextInt(12) == 0) {
            row.missing();
        } else {
            row.text(value());
        }
    }

    private void declareColumns(List<SampleColumn> fields) {
        for (int field = 0; field < fields.size(); field++) {
            if (fields.size() == 1 || random.nextInt(5) > 0) {
                fieldOfColumn.add(field);
            }
        }
        Collections.shuffle(fieldOfColumn, random);
        boolean named = dialect.header().present();
        for (int field : fieldOfColumn) {
            columns.add(ContractsOf.text(fields.get(field).header(), Presence.OPTIONAL, named ? 0 : field + 1));
        }
    }

    private String value() {
        StringBuilder value = new StringBuilder();
        for (int length = random.nextInt(6); length > 0; length--) {
            switch (random.nextInt(9)) {
                case 0 -> value.append(dialect.delimiter());
                case 1 -> value.append(oneOf("\n", "\r", "\r\n"));
                case 2 -> value.append(oneOf("\"", "'", "\\", "#", "^", "~"));
                default -> value.append(letters.charAt(random.nextInt(letters.length())));
            }
        }
        return value.toString();
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    byte[] bytes() {
        return bytes.clone();
    }

    @Override
    public String toString() {
        return dialect + " " + new String(bytes, Charset.forName(dialect.charset()));
    }

    /** Line of each row. */
    List<Long> lines() {
        return rows.stream().map(SampleRow::line).toList();
    }

    /** What must be read: the declared columns of each row, in the contract's order; what is missing is empty. */
    List<List<String>> expected() {
        return rows.stream()
                .map(row -> fieldOfColumn.stream()
                        .map(field -> row.values().get(field).replace(SampleRow.MISSING, ""))
                        .toList())
                .toList();
    }

    DatasetContract contract() {
        return ContractsOf.table(dialect, columns);
    }
}
