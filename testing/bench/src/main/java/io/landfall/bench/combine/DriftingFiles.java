package io.landfall.bench.combine;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Daily files of sales in which columns come, go and change their places. They are the same everywhere. */
final class DriftingFiles {
    /** All columns, each with a type that holds its values exactly. */
    static final Map<String, String> TYPES = Map.of(
            "Time", "TIMESTAMP",
            "Receipt", "BIGINT",
            "Store", "VARCHAR",
            "Product", "VARCHAR",
            "Quantity", "BIGINT",
            "Amount", "DECIMAL(18,2)",
            "Clerk", "VARCHAR",
            "Discount", "DECIMAL(18,2)",
            "Paid by", "VARCHAR",
            "Points", "BIGINT");

    private static final LocalDate FIRST_DAY = LocalDate.of(2025, 1, 1);
    private static final int SECONDS_PER_DAY = 86_400;
    private static final List<String> STORES =
            List.of("Harbour", "Old Town", "Airport", "North Mall", "Station", "Campus");
    private static final List<String> PAYMENTS = List.of("card", "cash", "voucher");

    private DriftingFiles() {}

    /** Writes some files of about {@code bytes} each. Each was last changed on its day. */
    static void write(Path folder, int files, long bytes) throws IOException {
        Files.createDirectories(folder);
        for (int day = 0; day < files; day++) {
            LocalDate date = FIRST_DAY.plusDays(day);
            Path file = folder.resolve("sales-" + date + ".csv");
            try (Writer out = Files.newBufferedWriter(file)) {
                write(out, date, columns(day, files), bytes);
            }
            Files.setLastModifiedTime(file, FileTime.from(date.atTime(23, 0).toInstant(ZoneOffset.UTC)));
        }
    }

    private static List<String> columns(int day, int days) {
        List<String> columns = new ArrayList<>(List.of("Time", "Receipt", "Store", "Product", "Quantity", "Amount"));
        int sixth = 6 * day / days;
        if (sixth < 3) {
            columns.add(3, "Clerk");
        }
        if (sixth >= 1) {
            columns.add("Discount");
        }
        if (sixth >= 2) {
            columns.add("Paid by");
        }
        if (sixth == 4) {
            Collections.swap(columns, 2, 3);
        }
        if (sixth == 5) {
            columns.add("Points");
        }
        return columns;
    }

    private static void write(Writer out, LocalDate date, List<String> columns, long bytes) throws IOException {
        SplittableRandom random = new SplittableRandom(date.toEpochDay());
        StringBuilder line = new StringBuilder(String.join(",", columns)).append('\n');
        long written = 0;
        for (long row = 0; written < bytes; row++) {
            for (String column : columns) {
                switch (column) {
                    case "Time" ->
                        line.append(date)
                                .append(' ')
                                .append(DateTimeFormatter.ISO_LOCAL_TIME.format(
                                        LocalTime.ofSecondOfDay(written * SECONDS_PER_DAY / bytes)));
                    case "Receipt" -> line.append((date.toEpochDay() - FIRST_DAY.toEpochDay() + 100) * 1_000_000 + row);
                    case "Store" -> line.append(STORES.get(random.nextInt(STORES.size())));
                    case "Product" -> line.append("SKU-").append(random.nextInt(10_000, 15_000));
                    case "Quantity" -> line.append(random.nextInt(1, 13));
                    case "Amount" -> line.append(BigDecimal.valueOf(random.nextInt(100, 100_000), 2));
                    case "Clerk" -> line.append("clerk ").append(random.nextInt(40));
                    case "Discount" ->
                        line.append(random.nextInt(4) == 0 ? BigDecimal.valueOf(random.nextInt(1, 2_000), 2) : "");
                    case "Paid by" -> line.append(PAYMENTS.get(random.nextInt(PAYMENTS.size())));
                    default -> line.append(random.nextInt(500));
                }
                line.append(',');
            }
            line.setCharAt(line.length() - 1, '\n');
            written += line.length();
            out.append(line);
            line.setLength(0);
        }
    }
}
