package io.landfall.chaos.files;

import static io.landfall.samples.SampleColumn.column;
import static io.landfall.samples.SampleColumn.oneOf;
import static io.landfall.samples.SampleColumn.time;

import io.landfall.samples.RowWriter;
import io.landfall.samples.SampleColumn;
import io.landfall.samples.SampleError;
import io.landfall.samples.SampleTable;
import io.landfall.samples.TextDialect;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** The ways in which the run writes the same table. Each is a dataset of its own, with a contract of its own. */
public enum Dialect {
    /** The plain one. */
    COMMA(',', "\n", "yyyy-MM-dd'T'HH:mm:ss"),
    /** As measuring systems write it: Windows-1251, semicolons, decimal commas. */
    SEMICOLON(';', "\n", "dd.MM.yyyy HH:mm:ss"),
    /** Tabs, and a word for missing values. */
    TAB('\t', "\n", "yyyy-MM-dd HH:mm:ss"),
    /** Quoted fields with line breaks, delimiters and doubled quotes in them. */
    QUOTED(',', "\n", "yyyy-MM-dd'T'HH:mm:ss"),
    /** The same, with lines that end with CRLF. */
    CRLF(',', "\r\n", "yyyy-MM-dd'T'HH:mm:ss"),
    /** Lines that end with CR alone. */
    CR(';', "\r", "yyyy-MM-dd HH:mm:ss"),
    /** Lines before the header, and rows that a declared rule leaves out. */
    SKIPPED('|', "\n", "yyyy-MM-dd'T'HH:mm:ss");

    /** The kind of rows that {@link #SKIPPED} leaves out by rule. */
    static final String SKIPPED_KIND = "TEST";

    private static final String NULL_WORD = "NA";
    private static final int ONE_BAD_IN = 100;
    private static final int MAX_LEVEL = 500;
    private static final int SECONDS_OF_TWO_YEARS = 2 * 365 * 86_400;

    /** 2024-01-01T00:00 in UTC. */
    private static final long FIRST_SECOND = 1_704_067_200L;

    private static final DateTimeFormatter STORED_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    private static final List<String> HEADERS =
            List.of("Номер", "Место", "Время", "Уровень, м", "Доля", "Вид", "Примечание");
    private static final List<String> WORDS =
            List.of("north", "gate", "0x1F", "насос", "датчик", "ключ", "=1+1", "steady", "-", "after rain", "а б");
    private static final List<String> QUOTED_WORDS =
            List.of("a, b", "first\nsecond", "he said \"no\"", "\"", "\r\n", ";|\t,", "first\rsecond", "\n\n");

    private final char delimiter;
    private final String lineEnd;
    private final String timeFormat;

    Dialect(char delimiter, String lineEnd, String timeFormat) {
        this.delimiter = delimiter;
        this.lineEnd = lineEnd;
        this.timeFormat = timeFormat;
    }

    public String dataset() {
        return "chaos-" + name().toLowerCase(Locale.ROOT);
    }

    /** Whether texts stand in quotes at times, with line breaks and delimiters in them. */
    boolean quotes() {
        return this == QUOTED || this == CRLF;
    }

    TextDialect text() {
        String above = "# a line, \"before the header" + delimiter;
        return new TextDialect(
                this == SEMICOLON ? Charset.forName("windows-1251") : StandardCharsets.UTF_8,
                delimiter,
                '"',
                TextDialect.NONE,
                TextDialect.NONE,
                lineEnd,
                this == SEMICOLON ? ',' : '.',
                this == TAB ? NULL_WORD : "",
                new TextDialect.Frame(this == SKIPPED ? List.of(above, above, above) : List.of(), 1, ""),
                true,
                quotes());
    }

    public String contract() {
        SampleTable table = SampleTable.withErrors(ONE_BAD_IN, text(), columns(0));
        return this == SKIPPED
                ? table.contract(
                        dataset(),
                        "landfall.preprocess: [{step: skipRows, column: kind, equalTo: " + SKIPPED_KIND + "}]")
                : table.contract(dataset());
    }

    /** The table of a file: its columns in an order of its own, and one bad row in a hundred. */
    SampleTable table(PlannedFile file) {
        List<SampleColumn> columns = columns(file.id(0));
        Collections.shuffle(columns, new Random(file.seed()));
        List<SampleError> errors = new ArrayList<>();
        errors.add(new SampleError("", "columns", Integer.toString(columns.size() + 1)));
        errors.add(new SampleError("", "columns", Integer.toString(columns.size() - 1)));
        if (quotes()) {
            errors.add(new SampleError("note", "quoting", "\"quoted\" and more"));
        }
        if (this == TAB) {
            errors.add(new SampleError("id", "required", NULL_WORD));
        }
        if (this != SEMICOLON) {
            errors.add(new SampleError("note", "encoding", "broken \uFFFD("));
        }
        return SampleTable.withErrors(ONE_BAD_IN, text(), columns, errors.toArray(SampleError[]::new));
    }

    List<SampleColumn> columns(long firstId) {
        List<SampleColumn> columns = new ArrayList<>(List.of(
                column("id", "integer required", row -> row.whole(firstId + row.number())),
                column("place", "string required /[A-ZА-Я]{3}-[0-9]{2}/", this::place),
                time("taken", timeFormat, this::taken),
                column("level", "decimal(9,3) -" + MAX_LEVEL + ".." + MAX_LEVEL, this::level),
                column("ratio", "number", this::ratio),
                oneOf("kind", "A", "A", "A", "A", "A", "B", "B", "B", "B", "B", "C", "C", "C", "C", "C", SKIPPED_KIND),
                column("note", "string", this::note)));
        for (int i = 0; this == SEMICOLON && i < HEADERS.size(); i++) {
            columns.set(i, columns.get(i).under(HEADERS.get(i)));
        }
        return columns;
    }

    private void place(RowWriter row) {
        char first = this == SEMICOLON ? 'А' : 'A';
        StringBuilder place = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            place.append((char) (first + row.below(26)));
        }
        row.text(place.append('-').append(10 + row.below(90)).toString());
    }

    private void taken(RowWriter row) {
        long second = FIRST_SECOND + row.below(SECONDS_OF_TWO_YEARS);
        row.time(second * 1_000, timeFormat)
                .stored(STORED_TIME.format(LocalDateTime.ofEpochSecond(second, 0, ZoneOffset.UTC)));
    }

    /** A number with or without the zeros at its end, at times behind a space. */
    private void level(RowWriter row) {
        if (row.once(30)) {
            row.missing();
            return;
        }
        BigDecimal level = BigDecimal.valueOf(row.below(2_000 * MAX_LEVEL + 1) - 1_000L * MAX_LEVEL, 3);
        String written =
                row.once(2) ? level.toPlainString() : level.stripTrailingZeros().toPlainString();
        row.written((row.once(20) ? " " : "") + local(written), level.toPlainString());
    }

    private void ratio(RowWriter row) {
        if (row.once(30)) {
            row.missing();
            return;
        }
        double share = (row.any() >>> 11) * 0x1p-53;
        double ratio = switch (row.below(4)) {
            case 0 -> (row.below(20_000) - 10_000) / 100.0;
            case 1 -> share;
            case 2 -> share * 1e-9;
            default -> Double.longBitsToDouble(row.any() & 0xBFEF_FFFF_FFFF_FFFFL);
        };
        row.written(local(Double.toString(ratio)), Double.toString(ratio));
    }

    private String local(String number) {
        return this == SEMICOLON ? number.replace('.', ',') : number;
    }

    private void note(RowWriter row) {
        String word = WORDS.get(row.below(WORDS.size()));
        if (row.once(5)) {
            row.missing();
        } else if (quotes() && row.once(2)) {
            row.text(word + QUOTED_WORDS.get(row.below(QUOTED_WORDS.size())) + word);
        } else {
            row.text(word + row.below(1_000));
        }
    }
}
