package io.landfall.bench.data;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/** Writes a year of valid sales in the shape of a case, and adds them up. */
final class SalesFiles {

    static final String DATASET = "sales";

    /** The columns as the peers and the check of results name them. Landfall drafts its own contract. */
    static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: number, logicalType: string}
                  - {name: sold, logicalType: date}
                  - {name: client, logicalType: string}
                  - {name: goods, logicalType: string}
                  - {name: pieces, logicalType: integer}
                  - {name: price, logicalType: number, physicalType: 'decimal(18,2)'}
                  - {name: amount, logicalType: number, physicalType: 'decimal(18,2)'}
            """;

    /** About 1 GB in {@code plain}. */
    private static final long ROWS = 10_000_000;

    /** Enough for several rows a day in each of the most files. */
    private static final long MIN_ROWS = 6_000;

    private static final List<String> SHOPS = List.of("Harbour", "Airport", "Station", "Campus", "Market");
    private static final int EXPORTS = 20;
    private static final int DAYS = 360;
    private static final int MONTHS = 12;
    private static final int DAYS_OF_A_SHOP = 28;
    private static final int BUFFER = 1 << 16;

    private final Path folder;
    private final long seed;
    private final LocalDate newYear;
    private final long firstNumber;
    private final long rows;
    private long lines;
    private long distinct;
    private long pieces;
    private long cents;

    /** The sales of an earlier year have lower numbers, and files with other names. */
    SalesFiles(Path folder, double scale, long seed, boolean isEarlierYear) {
        this.folder = folder;
        this.seed = seed;
        this.newYear = LocalDate.of(isEarlierYear ? 2025 : 2026, 1, 1);
        this.rows = Math.max(MIN_ROWS, Math.round(ROWS * scale));
        this.firstNumber = isEarlierYear ? 0 : rows;
    }

    KnownRows write(BenchCase shape) throws IOException {
        String name = "sales " + newYear.getYear();
        switch (shape) {
            case PLAIN -> write(name + ".csv", SalesDialect.CSV, new Period(newYear, DAYS, 0, rows));
            case GZIP -> write(name + ".csv.gz", SalesDialect.CSV, new Period(newYear, DAYS, 0, rows));
            case EXPORT -> write(name + ".csv", SalesDialect.ACCOUNTING, new Period(newYear, DAYS, 0, rows));
            case JSONL -> write(name + ".jsonl", SalesDialect.JSON_LINES, new Period(newYear, DAYS, 0, rows / 2));
            case SHOPS -> writeShops();
            case OVERLAP -> writeOverlapping();
            default -> throw new IllegalArgumentException(shape.word() + " is not a case of sales");
        }
        return new KnownRows(lines, lines - distinct, Map.of("pieces", 100 * pieces, "amount", cents));
    }

    /** So many sales, spread evenly over some days. */
    private record Period(LocalDate start, int days, long first, long count) {}

    private void writeShops() throws IOException {
        long each = rows / MONTHS / SHOPS.size();
        for (int month = 0; month < MONTHS; month++) {
            LocalDate start = newYear.plusMonths(month);
            for (String shop : SHOPS) {
                String name = "%s %tY-%<tm.csv".formatted(shop, start);
                write(name, SalesDialect.CSV, new Period(start, DAYS_OF_A_SHOP, distinct, each));
            }
        }
    }

    /** Each export repeats the last third of the one before. Exports begin and end in the middle of a day. */
    private void writeOverlapping() throws IOException {
        Period year = new Period(newYear, DAYS, 0, rows * 2 / 3);
        long step = year.count() / (EXPORTS + 1);
        for (int n = 0; n < EXPORTS; n++) {
            String name = "export %d no %02d.csv".formatted(newYear.getYear(), n + 1);
            write(name, SalesDialect.CSV, year, n * step, n * step + step * 3 / 2);
        }
    }

    private void write(String name, SalesDialect dialect, Period period) throws IOException {
        write(name, dialect, period, 0, period.count());
    }

    private void write(String name, SalesDialect dialect, Period period, long from, long to) throws IOException {
        StringBuilder line = new StringBuilder();
        try (Writer out = new BufferedWriter(new OutputStreamWriter(open(name), dialect.charset()), BUFFER)) {
            out.write(dialect.head());
            for (long row = from; row < to; row++) {
                long index = period.first() + row;
                LocalDate day = period.start().plusDays(row * period.days() / period.count());
                Sale sale = Sale.of(seed, firstNumber + index, day);
                line.setLength(0);
                dialect.append(sale, line);
                out.append(line);
                count(index, sale);
            }
            out.write(dialect.foot(cents));
        }
    }

    private void count(long index, Sale sale) {
        lines++;
        if (index == distinct) {
            distinct++;
            pieces += sale.pieces();
            cents += sale.amount();
        }
    }

    private OutputStream open(String name) throws IOException {
        OutputStream file = Files.newOutputStream(folder.resolve(name));
        return name.endsWith(".gz") ? new GZIPOutputStream(file, BUFFER) : file;
    }
}
