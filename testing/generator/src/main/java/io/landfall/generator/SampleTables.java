package io.landfall.generator;

import static io.landfall.samples.SampleColumn.column;
import static io.landfall.samples.SampleColumn.oneOf;
import static io.landfall.samples.SampleColumn.texts;
import static io.landfall.samples.SampleColumn.time;

import io.landfall.samples.RowWriter;
import io.landfall.samples.SampleColumn;
import io.landfall.samples.SampleTable;
import io.landfall.samples.TextDialect;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Tables for measurements, each with eight declared rules. Their ids and times go on from file to file. */
public final class SampleTables {
    /** Numeric channels of a recording, beside the time. */
    public static final int CHANNELS = 300;

    /** One row in so many is bad. */
    private static final int ONE_BAD_IN = 100;

    private static final String ISO = "yyyy-MM-dd'T'HH:mm:ss";
    private static final String DOTTED = "dd.MM.yyyy HH:mm:ss.SSS";

    /** 2026-01-01T00:00 in UTC. */
    private static final long BEGIN = 1_767_225_600_000L;

    private static final byte[][] GIVEN_NAMES =
            texts("Anna", "Boris", "Иван", "Мария", "Lars", "Zoë", "Élodie", "Nino", "Արամ", "José", "Olga", "Пётр");
    private static final byte[][] FAMILY_NAMES = texts(
            "Smit", "de Vries", "Müller", "Lefèvre", "Иванова", "Петровић", "O'Neil", "Բաղդասարյան", "Kim", "Назаров");
    private static final byte[][] CITIES =
            texts("Utrecht", "Köln", "Lyon", "Алматы", "Пермь", "Нови Сад", "Gyumri", "თბილისი");
    private static final byte[][] WORDS = texts(
            "asked", "for", "a", "письмо", "twice", "since", "spring", "and", "pays", "on", "time", "moved", "to",
            "another", "flat", "phone", "changed", "rückt", "nach");
    private static final byte[][] TRUE_OR_FALSE = texts("true", "true", "true", "false");
    private static final byte[] MAIL = texts("@mail.example")[0];
    private static final byte[] QUOTED = texts("\"\"as agreed\"\", ")[0];

    private static final String[] CHANNEL_KINDS = {
        "Температура %03d (°C)",
        "Давление %03d (кПа)",
        "Частота вращения %03d (об/мин)",
        "Напряжение %03d (В)",
        "Скорость %03d (км/ч)"
    };
    private static final int[] CHANNEL_BASES = {8_000, 101_300, 2_400, 1_380, 9_000};
    private static final int[] CHANNEL_SCALES = {2, 2, 0, 2, 2};
    private static final int[] CHANNEL_STEPS = {8, 15, 25, 3, 20};

    private long count;

    /** The table of a dataset, at its beginning. */
    public static SampleTable of(String dataset) {
        return after(dataset, 0);
    }

    /** The same with the ids and times that follow so many rows. */
    public static SampleTable after(String dataset, long rows) {
        SampleTables tables = new SampleTables();
        tables.count = rows;
        return switch (dataset) {
            case "sensors" -> tables.sensors();
            case "recording" -> tables.recording();
            case "people" -> tables.people();
            case "trades" -> tables.trades();
            default -> throw new IllegalArgumentException("no table for the dataset " + dataset);
        };
    }

    /** The contract of a dataset; {@code sensors-without-rules} has the columns of {@code sensors} and no rule. */
    public static String contract(String dataset) {
        SampleTable table = of(dataset.replace("-without-rules", ""));
        SampleTable declared = dataset.endsWith("-without-rules") ? table.withoutRules() : table;
        return declared.contract(dataset, "landfall.filePattern: '**.csv'", "landfall.duplicates: store");
    }

    private static SampleTable plain(SampleColumn... columns) {
        return SampleTable.withErrors(ONE_BAD_IN, TextDialect.PLAIN, List.of(columns));
    }

    /** Writes a number that is missing at times, from the least to below the bound. */
    private static void hundredths(RowWriter row, int least, int bound) {
        if (!row.once(200)) {
            row.decimal(least + row.below(bound - least), 2);
        }
    }

    /** Long and narrow: about 64 bytes a row, four rows a second. */
    private SampleTable sensors() {
        return plain(
                column("id", "integer required", row -> row.whole(10_000_000 + ++count)),
                time("taken_at", ISO, row -> row.time(BEGIN + count / 4 * 1_000, ISO)),
                column(
                        "sensor",
                        "string required",
                        row -> row.sign('s').sign('-').padded(row.below(400), 4)),
                oneOf("site", "north", "south", "east", "west", "roof", "hall", "dock", "yard"),
                column("temperature", "number -60..125", row -> hundredths(row, -2_000, 4_000)),
                column("humidity", "decimal(5,2) ..100", row -> hundredths(row, 0, 10_001)),
                oneOf("status", "ok", "ok", "ok", "ok", "ok", "warn", "idle", "fail"),
                column("calibrated", "boolean", row -> row.oneOf(TRUE_OR_FALSE)));
    }

    /** Names in several scripts, and notes in quotes with delimiters and doubled quotes. */
    private SampleTable people() {
        return plain(
                column("person_id", "integer required", row -> row.whole(++count)),
                column("given_name", "string", row -> row.oneOf(GIVEN_NAMES)),
                column(
                        "family_name",
                        "string required",
                        row -> row.oneOf(FAMILY_NAMES).sign(' ').whole(row.below(500))),
                column(
                        "email",
                        "string /[a-z0-9.]+@[a-z0-9.]+/",
                        row -> row.sign('p').whole(count).bytes(MAIL)),
                column(
                        "born",
                        "date required",
                        row -> row.time((row.below(25_000) - 5_000L) * 86_400_000, "yyyy-MM-dd")),
                oneOf("country", "NL", "DE", "FR", "KZ", "RU", "RS", "AM", "GE"),
                column("city", "string", row -> row.oneOf(CITIES)),
                column("income", "decimal(12,2) 0..1000000", row -> row.decimal(row.below(9_000_000), 2)),
                column("note", "string required", SampleTables::note));
    }

    private static void note(RowWriter row) {
        boolean quoted = row.once(3);
        if (quoted) {
            row.sign('"').oneOf(WORDS).sign(' ').bytes(QUOTED);
        }
        for (int words = 2 + row.below(9); words > 0; words--) {
            row.oneOf(WORDS).sign(words == 1 ? '.' : ' ');
        }
        if (quoted) {
            row.sign('"');
        }
    }

    /** Exact decimals of several sizes, fifty rows a second. */
    private SampleTable trades() {
        return plain(
                column("trade_id", "integer required", row -> row.whole(7_000_000_000L + ++count)),
                time("traded_at", ISO, row -> row.time(BEGIN + count / 50 * 1_000, ISO)),
                column(
                        "symbol",
                        "string required",
                        row -> row.sign('S').sign('Y').padded(row.below(2_000), 4)),
                oneOf("side", "BUY", "SELL"),
                column("price", "decimal(18,6) 0..", row -> row.decimal(1_000_000L + (row.any() >>> 31), 6)),
                column("quantity", "decimal(14,2) 0..1000000", row -> row.decimal(50L * row.below(20_000), 2)),
                column("fee", "decimal(9,4)", row -> {
                    if (!row.once(50)) {
                        row.decimal(row.below(250_000), 4);
                    }
                }),
                oneOf("venue", "XAMS", "XETR", "XPAR", "MISX"));
    }

    /** A measuring system: 300 channels that wander, a hundred rows a second. */
    private SampleTable recording() {
        List<SampleColumn> columns = new ArrayList<>();
        columns.add(time("time", DOTTED, row -> row.time(BEGIN + ++count * 10, DOTTED))
                .under("Время"));
        for (int n = 1; n <= CHANNELS; n++) {
            String rules = switch (n) {
                case 1 -> "number -60..5000";
                case 2 -> "number 0..9000";
                case 3 -> "number ..20000";
                case 4, 5 -> "number required";
                default -> "number";
            };
            columns.add(column("ch%03d".formatted(n), rules, new Channel(n - 1))
                    .under(CHANNEL_KINDS[(n - 1) % CHANNEL_KINDS.length].formatted(n)));
        }
        TextDialect dialect = TextDialect.of(Charset.forName("windows-1251"), ';', "\n", ',', List.of());
        return SampleTable.withErrors(ONE_BAD_IN, dialect, columns);
    }

    /** A level that wanders. Half of the steps change nothing, as in recordings of slow things by a fast clock. */
    private static final class Channel implements Consumer<RowWriter> {
        private final int base;
        private final int step;
        private final int scale;
        private int level;

        Channel(int index) {
            int kind = index % CHANNEL_KINDS.length;
            this.base = CHANNEL_BASES[kind] + 7 * index;
            this.step = CHANNEL_STEPS[kind];
            this.scale = CHANNEL_SCALES[kind];
            this.level = base;
        }

        @Override
        public void accept(RowWriter row) {
            int change = row.below(4 * step);
            if (change <= 2 * step && Math.abs(level + change - step - base) < base / 2) {
                level += change - step;
            }
            row.decimal(level, scale);
        }
    }
}
