package io.landfall.bench.data;

import io.landfall.samples.SampleTable;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/**
 * Writes an XLSX of orders with ten typed columns and shared strings. One row in a hundred breaks one rule. No cell has
 * a wrong type, because calamine's typed columns do not distinguish such a cell from an empty one.
 */
final class OrdersWorkbook {
    static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: orders
            name: Generated rows, orders
            version: 1.0.0
            status: active
            schema:
              - name: rows
                logicalType: object
                properties:
                  - {name: order_id, logicalType: integer, required: true}
                  - {name: invoice, logicalType: string, logicalTypeOptions: {pattern: 'INV-[0-9]+-[0-9a-z]+'}}
                  - {name: customer, logicalType: string, required: true}
                  - name: city
                    logicalType: string
                    quality:
                      - type: library
                        metric: invalidValues
                        arguments: {validValues: [Utrecht, Köln, Lyon, Алматы, Пермь, Нови Сад]}
                        mustBe: 0
                  - {name: quantity, logicalType: integer, logicalTypeOptions: {minimum: 1}}
                  - {name: price, logicalType: number, physicalType: 'decimal(12,2)', logicalTypeOptions: {maximum: 100000}}
                  - {name: weight, logicalType: number, logicalTypeOptions: {minimum: 0}}
                  - {name: due_on, logicalType: date, required: true}
                  - {name: ordered_at, logicalType: timestamp}
                  - {name: paid, logicalType: boolean}
            customProperties:
              - {property: landfall.format, value: xlsx}
              - {property: landfall.reading, value: ask}
              - {property: landfall.filePattern, value: '**.xlsx'}
              - {property: landfall.duplicates, value: store}
            """;

    private static final int ROWS = 500_000;

    /** Enough rows that some are bad. */
    private static final int MIN_ROWS = 1_000;

    private static final int ONE_BAD_IN = 100;
    private static final int ROWS_PER_FLUSH = 1_000;
    private static final double SECONDS_PER_DAY = 86_400;

    /** 2026-01-01 as Excel's serial number. Serial numbers do not depend on the time zone of the machine. */
    private static final int FIRST_DAY = 46_023;

    private static final LocalDateTime CREATED = LocalDateTime.of(2026, 1, 1, 0, 0);
    private static final List<String> HEADER = List.of(
            "order_id", "invoice", "customer", "city", "quantity", "price", "weight", "due_on", "ordered_at", "paid");
    private static final List<String> CUSTOMERS = List.of("ООО «Север»", "ИП Назаров", "Smit & Co", "Müller GmbH");
    private static final List<String> CITIES = List.of("Utrecht", "Köln", "Lyon", "Алматы", "Пермь", "Нови Сад");
    private static final List<String> REJECTS = List.of(
            "order_id:required",
            "invoice:pattern",
            "customer:required",
            "city:enum",
            "quantity:minimum",
            "price:maximum",
            "weight:minimum",
            "due_on:required");

    private final Worksheet sheet;
    private final Random random;
    private final int before;

    private OrdersWorkbook(Worksheet sheet, long seed, int before) {
        this.before = before;
        this.sheet = sheet;
        this.random = new Random(seed);
    }

    /** Writes the file, with the ids and times that follow so many rows. The same scale and seed give the same bytes. */
    static SampleTable.Content write(Path file, double scale, long seed, int before) throws IOException {
        int rows = (int) Math.max(MIN_ROWS, Math.round(ROWS * scale));
        Path temporary = file.resolveSibling("workbook.tmp");
        Map<String, Long> rejects;
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(temporary));
                Workbook workbook = new Workbook(out, "Landfall", "1.0")) {
            rejects = new OrdersWorkbook(workbook.newWorksheet("Заказы"), seed, before).writeRows(rows);
        }
        copyWithFixedTimes(temporary, file);
        Files.delete(temporary);
        return new SampleTable.Content(rows, Files.size(file), rejects);
    }

    private Map<String, Long> writeRows(int rows) throws IOException {
        for (int column = 0; column < HEADER.size(); column++) {
            sheet.value(0, column, HEADER.get(column));
        }
        Map<String, Long> rejects = new TreeMap<>();
        for (int row = 1; row <= rows; row++) {
            String reject = random.nextInt(ONE_BAD_IN) == 0 ? oneOf(REJECTS) : "";
            writeRow(row, reject);
            if (!reject.isEmpty()) {
                rejects.merge(reject, 1L, Long::sum);
            }
            if (row % ROWS_PER_FLUSH == 0) {
                sheet.flush();
            }
        }
        return rejects;
    }

    private void writeRow(int row, String reject) {
        if (!reject.equals("order_id:required")) {
            sheet.value(row, 0, 1_000_000 + before + row);
        }
        String invoice = row + "-" + Integer.toString(random.nextInt(1_000_000), Character.MAX_RADIX);
        sheet.value(row, 1, (reject.equals("invoice:pattern") ? "#" : "INV-") + invoice);
        if (!reject.equals("customer:required")) {
            sheet.value(row, 2, oneOf(CUSTOMERS) + " " + random.nextInt(500));
        }
        sheet.value(row, 3, reject.equals("city:enum") ? "Атлантида" : oneOf(CITIES));
        sheet.value(row, 4, reject.equals("quantity:minimum") ? 0 : 1 + random.nextInt(500));
        sheet.value(
                row, 5, BigDecimal.valueOf(reject.equals("price:maximum") ? 10_000_001 : random.nextInt(9_000_000), 2));
        sheet.value(row, 6, BigDecimal.valueOf(reject.equals("weight:minimum") ? -1 : random.nextInt(250_000), 3));
        if (!reject.equals("due_on:required")) {
            sheet.value(row, 7, FIRST_DAY + random.nextInt(730));
        }
        sheet.value(row, 8, FIRST_DAY + ((before + row) * 30 + random.nextInt(30)) / SECONDS_PER_DAY);
        sheet.value(row, 9, random.nextInt(4) > 0);
        sheet.style(row, 5).format("#,##0.00").set();
        sheet.style(row, 7).format("dd.mm.yyyy").set();
        sheet.style(row, 8).format("dd.mm.yyyy hh:mm:ss").set();
    }

    private String oneOf(List<String> texts) {
        return texts.get(random.nextInt(texts.size()));
    }

    /** The library writes the current time into the document's properties. */
    private static void copyWithFixedTimes(Path source, Path target) throws IOException {
        try (ZipFile zip = new ZipFile(source.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(target)))) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(CREATED);
                out.putNextEntry(copy);
                try (InputStream in = zip.getInputStream(entry)) {
                    if (entry.getName().equals("docProps/core.xml")) {
                        out.write(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[^<]+", CREATED + ":00Z")
                                .getBytes(StandardCharsets.UTF_8));
                    } else {
                        in.transferTo(out);
                    }
                }
            }
        }
    }
}
