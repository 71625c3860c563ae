package io.landfall.bench.data;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a test flight: a ZIP file with a recording of 200 channels at 50 Hz, its parameters and a PDF. It also calculates
 * the sums of what {@link FlightContract} computes. All readings are in hundredths.
 */
final class Flight {

    static final int CHANNELS = 200;

    /** The first channels, which the formulas use. */
    static final List<String> NAMED =
            List.of("Скорость", "Перегрузка", "Высота", "Стойка Л1", "Стойка Л2", "Стойка П1", "Стойка П2");

    private static final int SPEED = 0;
    private static final int ACCELERATION = 1;
    private static final int HEIGHT = 2;
    private static final int LEFT = 3;
    private static final int RIGHT = 5;

    /** Twenty minutes. */
    private static final int ROWS = 60_000;

    /** Enough for each phase to last more than a second. */
    private static final int MIN_ROWS = 3_000;

    private static final int NANOS_PER_ROW = 20_000_000;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss,SSS");

    /** Pairs of a percentage of the flight and the value there, in km/h and m. */
    private static final int[] SPEEDS = {
        0, 0, 5, 0, 6, 20, 15, 20, 20, 130, 50, 240, 80, 120, 85, 20, 94, 20, 95, 0, 100, 0
    };

    private static final int[] HEIGHTS = {0, 0, 20, 0, 35, 600, 65, 600, 80, 0, 100, 0};

    /** The rows of each spike of the height, by its place in percent. All are where the height is level. */
    private static final Map<Integer, Integer> SPIKES = Map.of(10, 1, 40, 3, 50, 8, 60, 25);

    private static final int SPIKE = 85_000;

    private final SplittableRandom random;
    private final long number;
    private final int rows;

    /** The named channels, without spikes. */
    private final long[][] named;

    Flight(double scale, long seed) {
        random = new SplittableRandom(seed);
        number = seed;
        rows = (int) Math.max(MIN_ROWS, Math.round(ROWS * scale));
        named = new long[NAMED.size()][rows];
        for (int row = 0; row < rows; row++) {
            long speed = along(SPEEDS, row);
            long height = along(HEIGHTS, row);
            // There is no noise near the bounds of phases, so none is too short to count.
            named[SPEED][row] = speed > 4_000 ? speed + noise(8) : speed;
            named[ACCELERATION][row] = 981L + noise(height > 0 ? 300 : 20);
            named[HEIGHT][row] = height;
            for (int gauge = LEFT; gauge < named.length; gauge++) {
                named[gauge][row] = 150L * gauge + (height > 0 ? 0 : 4_500 - speed / 4) + noise(30);
            }
        }
    }

    KnownRows write(Path folder) throws IOException {
        String name = "Полёт " + number;
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name + ".zip")))) {
            zip.setLevel(Deflater.BEST_SPEED);
            begin(zip, name + ".csv");
            writeRecording(new BufferedWriter(new OutputStreamWriter(zip, Charset.forName("windows-1251"))));
            begin(zip, name + ".yaml");
            zip.write("Дата: 12.05.2026\nМасса: %d\nПолоса: бетон\n"
                    .formatted(4_500 + number % 100)
                    .getBytes(StandardCharsets.UTF_8));
            begin(zip, name + ".pdf");
            zip.write(("%PDF-1.4\n% flight " + number + "\n%%EOF\n").getBytes(StandardCharsets.UTF_8));
        }
        return new KnownRows(
                rows,
                0,
                Map.of(
                        "height", sum(HEIGHT),
                        "velocity", Math.round(sum(SPEED) / 3.6),
                        "load_factor", Math.round(sum(ACCELERATION) / 9.81),
                        "left_load", load(LEFT),
                        "right_load", load(RIGHT)));
    }

    private static void begin(ZipOutputStream zip, String name) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDate.of(2026, 5, 12).atStartOfDay());
        zip.putNextEntry(entry);
    }

    /** As recorders do, it has a preamble, empty lines below the header, and empty fields at the end. */
    private void writeRecording(Writer out) throws IOException {
        out.write("Самолёт-лаборатория\r\nЗапись " + number + "\r\nЧастота: 50 Гц\r\n\r\nTime;"
                + String.join(";", NAMED));
        for (int channel = named.length; channel < CHANNELS; channel++) {
            out.write(";Датчик " + channel);
        }
        out.write(";;\r\n" + (";".repeat(CHANNELS + 2) + "\r\n").repeat(2));
        for (int row = 0; row < rows; row++) {
            StringBuilder line = new StringBuilder();
            for (int channel = 0; channel < CHANNELS; channel++) {
                line.append(';').append(BigDecimal.valueOf(reading(channel, row), 2));
            }
            out.write(CLOCK.format(LocalTime.of(9, 30).plusNanos((long) row * NANOS_PER_ROW)));
            out.write(line.append(";;\r\n").toString().replace('.', ','));
        }
        out.flush();
    }

    private long reading(int channel, int row) {
        if (channel >= named.length) {
            return 2_000 + 100L * channel + Math.round(900 * Math.sin(row / (50.0 * (30 + channel)))) + noise(8);
        }
        return named[channel][row] + (channel == HEIGHT && isSpike(row) ? SPIKE : 0);
    }

    private boolean isSpike(int row) {
        int percent = (int) (100L * row / rows);
        long first = (percent * (long) rows + 99) / 100;
        return row - first < SPIKES.getOrDefault(percent, 0);
    }

    private long along(int[] points, int row) {
        double percent = 100.0 * row / rows;
        int next = 2;
        while (points[next] <= percent) {
            next += 2;
        }
        double share = (percent - points[next - 2]) / (points[next] - points[next - 2]);
        return Math.round(100 * (points[next - 1] + share * (points[next + 1] - points[next - 1])));
    }

    private int noise(int amplitude) {
        return random.nextInt(-amplitude, amplitude + 1);
    }

    private long sum(int channel) {
        return LongStream.of(named[channel]).sum();
    }

    private long load(int firstGauge) {
        return Math.round(0.36 * zeroedSum(firstGauge) + 0.18 * zeroedSum(firstGauge + 1));
    }

    /** A gauge is zeroed by its mean in the air. */
    private double zeroedSum(int gauge) {
        double zero = IntStream.range(0, rows)
                .filter(row -> named[HEIGHT][row] > 50)
                .mapToLong(row -> named[gauge][row])
                .average()
                .orElseThrow();
        return sum(gauge) - rows * zero;
    }
}
