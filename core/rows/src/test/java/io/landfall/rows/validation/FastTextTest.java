package io.landfall.rows.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Spelling;
import io.landfall.format.csv.CsvParser;
import io.landfall.format.csv.RecordScanner;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.inspection.ContractsOf;
import io.landfall.rows.key.SeenKeys;
import io.landfall.rows.parsing.ParsedText;
import io.landfall.rows.parsing.SliceBatch;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The search for ranges, the parser and the loops of validation give the same as reading byte by byte and cell by cell, with random
 * quoting, charsets, groups of digits and borders of blocks. Most rows are regular, so that surprises come in the middle of a run.
 */
class FastTextTest {
    private static final long SEED = 20270105;
    private static final int ROUNDS = 150;
    private static final List<String> NAMES = List.of("name", "amount", "note");
    private static final List<String> LETTERS = List.of("a", "Z", "7", " ", "ж", "Клиент", "№", "é", "plain words");
    private static final List<String> SIGNS = List.of("\"", "\"\"", ";", ",", "'");
    private static final List<String> RARE = List.of(
            "\n", "\r\n", "\r", "\u00A0", "\u202F", "\uFEFF", "😀", "ก", "한", "=", "=\"007\"", "\0", "\\", "n/a");
    private static final List<String> GROUPS = List.of(" ", "\u00A0", "\u202F", ".", ",", "'", "");

    @Test
    void readsAsTheSlowPathDoes() {
        compare(ROUNDS);
    }

    @Test
    @Tag("long")
    void readsManyTextsAsTheSlowPathDoes() {
        compare(20 * ROUNDS);
    }

    private static void compare(int rounds) {
        long stored = 0;
        long rejected = 0;
        for (int round = 0; round < rounds; round++) {
            Sample sample = new Sample(new Random(SEED + round));
            byte[] text = sample.text();
            String as = "seed " + (SEED + round);
            assertThat(sample.ranges(text, true)).as(as).isEqualTo(sample.ranges(text, false));
            List<String> rows = sample.rows(text, true);
            assertThat(rows).as(as).isEqualTo(sample.rows(text, false));
            stored += rows.stream().filter(row -> row.startsWith("stored")).count();
            rejected += rows.stream().filter(row -> row.startsWith("rejected")).count();
        }
        assertThat(stored).isGreaterThan(30L * rounds);
        assertThat(rejected).isGreaterThan(rounds);
    }

    private static final class Sample {
        private final Random random;
        private final CsvDialect dialect;
        private final DatasetContract contract;
        private final Optional<Spelling> spelling;
        private final String group;
        private final int oneOddIn;
        private final int rangeBytes;

        Sample(Random random) {
            this.random = random;
            char decimal = oneOf(List.of('.', ','));
            this.group = oneOf(GROUPS);
            boolean isDeclared = !group.isEmpty() && group.charAt(0) != decimal && random.nextBoolean();
            this.dialect = new CsvDialect(
                    oneOf(List.of("UTF-8", "UTF-8", "windows-1251", "KOI8-R", "windows-1252")),
                    oneOf(List.of(';', ',', '\t')),
                    oneOf(List.of('"', '"', '"', '\'')),
                    oneOf(List.of(CsvDialect.NONE, CsvDialect.NONE, CsvDialect.NONE, '\\')),
                    CsvDialect.NONE,
                    CsvDialect.DEFAULT.header(),
                    decimal,
                    isDeclared ? group.charAt(0) : CsvDialect.NONE,
                    oneOf(List.of(List.of(), List.of("n/a", "\"", "1 000"))),
                    Optional.empty());
            ColumnType number =
                    oneOf(List.of(new ColumnType.Decimal(18, 2), new ColumnType.Float64(), new ColumnType.Int64()));
            this.contract = ContractsOf.table(
                    dialect,
                    List.of(
                            Column.of("name", "name", new ColumnType.Text()),
                            Column.of("amount", "amount", number),
                            Column.of("note", "note", new ColumnType.Text())));
            this.spelling = Optional.of(new Spelling(
                            oneOf(List.of("", String.valueOf(decimal))),
                            Optional.empty(),
                            "",
                            "",
                            List.of(),
                            oneOf(List.of(List.of(), List.of(Spelling.Trait.PADDED, Spelling.Trait.BINARY_NOISE)))))
                    .filter(any -> random.nextBoolean());
            this.oneOddIn = oneOf(List.of(10, 100, 2_000));
            this.rangeBytes = 1 + random.nextInt(3_000);
        }

        private <T> T oneOf(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private boolean isOdd() {
            return random.nextInt(oneOddIn) == 0;
        }

        byte[] text() {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            String lineEnd = oneOf(List.of("\n", "\r\n", "\r"));
            for (int row = random.nextInt(400); row >= 0; row--) {
                String line = String.join(
                        String.valueOf(dialect.delimiter()), quoted(words()), quoted(number()), quoted(words()));
                String end = isOdd() ? oneOf(List.of("", "\n\n", "\r\r\n")) : lineEnd;
                byte[] bytes = (line + end).getBytes(Charset.forName(dialect.charset()));
                if (isOdd()) {
                    bytes[random.nextInt(bytes.length)] =
                            (byte) (random.nextBoolean() ? dialect.quote() : 0x80 + random.nextInt(0x80));
                }
                out.writeBytes(bytes);
            }
            return out.toByteArray();
        }

        private String words() {
            StringBuilder words = new StringBuilder();
            for (int count = random.nextInt(isOdd() ? 100 : 8); count > 0; count--) {
                words.append(oneOf(isOdd() ? RARE : random.nextInt(5) == 0 ? SIGNS : LETTERS));
            }
            return words.toString();
        }

        private String number() {
            StringBuilder number = new StringBuilder(random.nextInt(4) == 0 ? "-" : "");
            number.append(isOdd() ? oneOf(List.of("", "0", "012", "1234")) : 1 + random.nextInt(999));
            for (int groups = random.nextInt(isOdd() ? 7 : 3); groups > 0; groups--) {
                number.append(isOdd() ? oneOf(GROUPS) : group);
                number.append(isOdd() ? oneOf(List.of("", "12", "1x3", "1234")) : 100 + random.nextInt(900));
            }
            if (random.nextBoolean()) {
                number.append(dialect.decimalSeparator());
                number.append(oneOf(isOdd() ? List.of("", "125", "5 5", "0".repeat(20)) : List.of("00", "5", "25")));
            }
            return number.toString();
        }

        private String quoted(String value) {
            String quote = String.valueOf(dialect.quote());
            boolean isNeeded =
                    value.chars().anyMatch(sign -> (quote + dialect.delimiter() + "\r\n").indexOf(sign) >= 0);
            return (isNeeded && !isOdd()) || random.nextInt(4) == 0
                    ? quote + value.replace(quote, quote + quote) + quote
                    : value;
        }

        /** A comment character that no line starts with keeps the scanner from its fast path. */
        String ranges(byte[] text, boolean fast) {
            RecordScanner scanner = new RecordScanner(fast ? dialect : withComment(), rangeBytes);
            try {
                int from = 0;
                while (from < text.length) {
                    int length = Math.min(text.length - from, blockBytes());
                    scanner.scan(text, from, length);
                    from += length;
                }
                return scanner.finish().ranges() + " " + scanner.blankLines();
            } catch (UnreadableFileException e) {
                return String.valueOf(e.getMessage());
            }
        }

        private CsvDialect withComment() {
            return new CsvDialect(
                    dialect.charset(),
                    dialect.delimiter(),
                    dialect.quote(),
                    dialect.escape(),
                    '#',
                    dialect.header(),
                    dialect.decimalSeparator(),
                    dialect.thousandsSeparator(),
                    dialect.nullWords(),
                    dialect.trailer());
        }

        private int blockBytes() {
            return 1 + random.nextInt(random.nextBoolean() ? 130 : 12_000);
        }

        /** The slow path reads all in one block. */
        List<String> rows(byte[] text, boolean fast) {
            CsvParser parser = new CsvParser(dialect, new int[] {0, 1, 2}, 2);
            RowValidator validator = new RowValidator(
                    dialect,
                    contract.columns().stream()
                            .map(column -> WrittenColumn.of(contract, column, dialect, spelling))
                            .toList(),
                    new UniqueKeys(contract.columns(), List.of(), new SeenKeys(List.of())),
                    List.of(),
                    fast);
            List<String> rows = new ArrayList<>();
            int from = 0;
            int to = 0;
            boolean hasMore = true;
            while (hasMore) {
                to = fast ? Math.min(text.length, to + blockBytes()) : text.length;
                SliceBatch batch =
                        ParsedText.unparsed(contract, NAMES, text, 1 + random.nextInt(200), rows.size() + 1L);
                boolean isEnd = to == text.length;
                from = fast ? parser.parse(batch, from, to, isEnd) : parser.parseBytes(batch, from, to, isEnd);
                rows.addAll(described(batch, validator.validate(batch)));
                hasMore = !isEnd || batch.isFull();
            }
            rows.add("ends at " + from);
            return rows;
        }

        private static List<String> described(SliceBatch batch, TypedBatch typed) {
            String[] rows = new String[batch.rows()];
            typed.rejected().forEach(row -> rows[(int) (row.row() - batch.firstRow())] = "rejected " + row);
            List<List<Object>> columns = IntStream.range(0, NAMES.size())
                    .mapToObj(column -> FastPathTest.values(typed, column))
                    .toList();
            for (int n = 0; n < typed.selected(); n++) {
                int index = n;
                int row = typed.selectedRow(n);
                rows[row] = "stored line " + batch.line(row) + " "
                        + columns.stream().map(values -> values.get(index)).toList();
            }
            return List.of(rows);
        }
    }
}
