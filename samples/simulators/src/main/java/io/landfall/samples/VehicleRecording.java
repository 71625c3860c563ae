package io.landfall.samples;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Writes the sample {@code vehicle-recording}: a recording of a measuring system on board a car, as such systems write
 * them, with ten bad rows, and the list of the bad rows.
 */
public final class VehicleRecording {
    static final String TIME = "dd.MM.yyyy HH:mm:ss.SSS";

    /** 2025-04-17T09:30 in UTC. */
    static final long START = 1_744_882_200_000L;

    private static final List<SampleError> ERRORS = List.of(
            new SampleError("speed_kmh", "maximum", "612,50"),
            new SampleError("coolant_temp_c", "type", "обрыв"),
            new SampleError("coolant_temp_c", "type", "обрыв"),
            new SampleError("time", "required", ""),
            new SampleError("speed_kmh", "required", "---"),
            new SampleError("", "columns", "17"),
            new SampleError("", "columns", "64"),
            new SampleError("coolant_temp_c", "minimum", "-273,2"),
            new SampleError("mode", "enum", "??????"),
            new SampleError("time", "type", "31.04.2025 09:30:00.000"));

    private VehicleRecording() {}

    /** Takes the file, the list of its bad rows, and if others than those of the sample are wanted, seed and rows. */
    public static void main(String[] arguments) throws IOException {
        long seed = arguments.length > 2 ? Long.parseLong(arguments[2]) : 417;
        int rows = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 3_000;
        StringBuilder rejects = new StringBuilder("row,line,column,rule,value\n");
        try (OutputStream out = Files.newOutputStream(Path.of(arguments[0]))) {
            table(seed, rows)
                    .write(
                            out,
                            seed,
                            rows,
                            row -> row.reject()
                                    .ifPresent(reject -> rejects.append("%d,%d,%s,%s,%s\n"
                                            .formatted(
                                                    row.number(),
                                                    row.line(),
                                                    reject.column(),
                                                    reject.rule(),
                                                    reject.value().isEmpty() ? "" : '"' + reject.value() + '"'))));
        }
        Files.writeString(Path.of(arguments[1]), rejects);
    }

    /** The bad rows lie at fixed parts of the file. */
    private static SampleTable table(long seed, int rows) {
        Map<Long, SampleError> errors = new HashMap<>();
        for (int i = 0; i < ERRORS.size(); i++) {
            errors.put((long) rows * (2 * i + 1) / (2L * ERRORS.size()) + i % 3, ERRORS.get(i));
        }
        TextDialect dialect = TextDialect.of(
                Charset.forName("windows-1251"),
                ';',
                "\r\n",
                ',',
                List.of(
                        "Бортовая система измерений БСИ-60; заезд № " + seed + "; частота записи 10 Гц",
                        "Объект: автомобиль-лаборатория; начало: 17.04.2025 09:30:00.000"));
        return new SampleTable(
                dialect,
                new Vehicle(new Random(seed)).columns(),
                row -> errors.getOrDefault(row.number(), SampleError.NONE));
    }
}
