package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.landing.unit.EraseCopies;
import io.landfall.rows.correction.ExportRejects;
import io.landfall.rows.hdfs.Hdfs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.FormulaError;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workbooks in the whole job: their rejected rows, the same rows in two formats, and files that no pattern matches. */
class WorkbooksTest {
    private static final String HEADER = "shop,amount\n";
    private static final String FROM_SHEET = ", customProperties: [{property: landfall.fromSheet, value: true}]";
    private static final String ASK = property("reading", "ask") + property("filePattern", "'**'");

    @TempDir
    static Path folder;

    private static RunningJob job;
    private static Hdfs hdfs;

    @BeforeAll
    static void startsTheJob() throws Exception {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        contract("twice", FROM_SHEET, ASK);
        contract("sheets", FROM_SHEET, ASK);
        contract("both", FROM_SHEET, ASK + property("duplicates", "store"));
        contract("cross", "", ASK + property("unpivot", "{period: month, value: amount}"));
        contract("narrow", "", property("format", "csv"));
        contract("exact", "", property("reading", "strict"));
        job = RunningJob.direct(folder, datasets, Duration.ofMillis(200), 16 << 10);
        hdfs = job.store();
    }

    @AfterAll
    static void stopsTheJob() {
        job.close();
    }

    @Test
    void asksBeforeItStoresTheSameRowsInASecondFormat() throws Exception {
        LedgerEntry text = drop("twice", "a.csv", csv("A,1.50\nB,0.30000000000000004"));
        LedgerEntry copy = drop("twice", "a.xlsx", book(HEADER + "A,1.5\nB,0.3"));
        LedgerEntry split = drop("twice", "b.xlsx", book(HEADER + "A,1.5", HEADER + "B,0.3"));
        assertRepeats(copy, "a.csv");
        assertRepeats(split, "a.csv");
        assertThat(copy.question().map(Question::kind)).contains(Question.Kind.SAME_ROWS);
        assertThat(rows(drop("twice", "c.xlsx", book(HEADER + "A,1.5\nB,0.4")))).hasSize(2);
        assertThat(drop("twice", "b.csv", csv("A,1.5\nB,0.3")).question().map(Question::kind))
                .contains(Question.Kind.REPLACES);

        assertThat(answer(copy, "refuse").failure().orElseThrow().reason()).isEqualTo("refused");
        assertThat(rows(answer(split, "store"))).containsExactly("A|1.5|M1", "B|0.3|M2");
        send("reprocess", text, Map.of());
        assertThat(rows(next(text))).hasSize(2);
    }

    @Test
    void comparesLongFilesRowByRow() throws Exception {
        String lines = IntStream.range(0, 3_000)
                .mapToObj(n -> "the shop with the number " + n + ",7\n")
                .collect(Collectors.joining());
        drop("twice", "long.xlsx", book(HEADER + lines));
        assertRepeats(drop("twice", "long.csv", csv(lines)), "long.xlsx");
        assertThat(drop("twice", "longer.csv", csv(lines + "Z,1"))
                        .question()
                        .orElseThrow()
                        .text()
                        .english())
                .contains("repeats 3,000 rows of \"long.xlsx\"");
    }

    @Test
    void findsTheSameRowsInAndBesideUnitsOfMany() throws Exception {
        drop("twice", "alone.csv", csv("K,1"));
        Path together = Files.createDirectories(folder.resolve("many"));
        Files.write(together.resolve("k.xlsx"), book(HEADER + "K,1"));
        Files.write(together.resolve("l.csv"), csv("L,1"));
        Files.write(together.resolve("l.xlsx"), book(HEADER + "L,1"));
        Files.write(together.resolve("m.csv"), csv("M,1"));
        job.dropAsOneUnit("twice", "many/", together);

        LedgerEntry second = job.closed("twice", "many/l.xlsx", 1);
        assertThat(second.unit()).isEqualTo(job.closed("twice", "many/l.csv", 1).unit());
        assertRepeats(second, "many/l.csv");
        assertRepeats(job.closed("twice", "many/k.xlsx", 1), "alone.csv");
        assertRepeats(drop("twice", "m.xlsx", book(HEADER + "M,1")), "many/m.csv");
        assertThat(rows(answer(second, "store"))).containsExactly("L|1.0|M1");
    }

    @Test
    void forgetsTheRowsOfAWithdrawnFile() throws Exception {
        LedgerEntry text = drop("twice", "w.csv", csv("W,1"));
        send("withdraw", text, Map.of("reason", "the workbook follows"));
        LedgerEntry book = drop("twice", "w.xlsx", book(HEADER + "W,1"));
        assertThat(rows(book)).hasSize(1);

        new EraseCopies(hdfs).erase(text);
        assertRepeats(drop("twice", "w2.csv", csv("W,1.0")), "w.xlsx");
    }

    @Test
    void storesTheSameRowsTwiceIfTheContractStoresDuplicates() throws Exception {
        drop("both", "a.csv", csv("A,1"));
        assertThat(rows(drop("both", "a.xlsx", book(HEADER + "A,1")))).hasSize(1);
    }

    @Test
    void correctsRowsOfSeveralSheets() throws Exception {
        LedgerEntry first = drop(
                "sheets", "a.xlsx", book(HEADER + "A,1\nB,much\nC,3", "Sales\n\n" + HEADER + "D,4\nE,#DIV/0!\nF,6"));
        assertThat(first.firstRejects())
                .extracting(row -> row.withPlace().english().replaceAll(":.*", ""))
                .containsExactly("sheet M1, row 3", "sheet M2, row 5");

        assertThat(rows(correct(first)))
                .containsExactly("A|1.0|M1", "B|2.0|M1", "C|3.0|M1", "D|4.0|M2", "E|5.0|M2", "F|6.0|M2");
    }

    @Test
    void correctsCellsOfACrossTable() throws Exception {
        LedgerEntry first = drop("cross", "a.xlsx", book("shop,Jan,Feb,Mar\nA,1,much,3\nB,4,#DIV/0!,6"));

        assertThat(rows(correct(first)))
                .containsExactly("A|1.0|Jan", "A|2.0|Feb", "A|3.0|Mar", "B|4.0|Jan", "B|5.0|Feb", "B|6.0|Mar");
    }

    @Test
    void includesAllFilesWithAnEndingUntilThatIsTakenBack() throws Exception {
        job.drop("narrow", "north/a.xlsx", book(HEADER + "A,1"));
        job.drop("narrow", "b.xlsx", book(HEADER + "B,1"));
        drop("narrow", "c.csv", csv("C,1"));

        assertThat(include("narrow", "north/a.xlsx")).contains("takes all files that match **.xlsx");
        assertThat(rows(job.closed("narrow", "north/a.xlsx", 1))).hasSize(1);
        assertThat(rows(job.closed("narrow", "b.xlsx", 1))).hasSize(1);
        assertThat(job.entry("narrow", "c.csv", 2)).isEmpty();
        assertThat(include("narrow", "c.csv")).contains("already matches");
        assertThat(new ApplyContracts(hdfs, Clock.systemUTC())
                        .apply(ContractReader.documents(folder.resolve("datasets")), "test"))
                .isEmpty();

        job.ask("books-undo", "reopen", Map.of("dataset", "narrow", "question", "include:**.xlsx"));
        assertThat(include("narrow", "b.xlsx")).contains("takes all files that match *.xlsx");
    }

    @Test
    void includesOnlyWhatAStrictContractCanRead() throws Exception {
        job.drop("exact", "a.xlsx", book(HEADER + "A,1"));
        job.drop("exact", "a.txt", csv("A,1"));

        assertThat(include("exact", "a.xlsx")).contains("is XLSX, but the contract is strict and reads only CSV");
        assertThat(include("exact", "typo.txt")).contains("no readable file");
        assertThat(include("exact", "../exact/a.txt")).contains("no readable file");
        assertThat(include("exact", "a.txt")).contains("match *.txt");
    }

    /** Corrects the exported rejects, sends them back, and verifies the result. */
    private static LedgerEntry correct(LedgerEntry entry) throws Exception {
        String dataset = entry.file().dataset();
        String name = dataset + ".rejects.csv";
        new ExportRejects(hdfs).write(List.of(entry), folder);
        String rejects = Files.readString(folder.resolve(name));
        assertThat(rejects).contains("sheet M1, row ");
        job.drop(
                dataset,
                name,
                rejects.replace("much", "2").replace("#DIV/0!", "5").getBytes(StandardCharsets.UTF_8));
        LedgerEntry corrected = next(entry);
        assertThat(corrected.layout()).isEqualTo(entry.layout());
        send("verify", corrected, Map.of());
        return corrected;
    }

    private static void assertRepeats(LedgerEntry entry, String other) {
        assertThat(entry.question().map(question -> question.text().english()))
                .as("%s", entry)
                .get()
                .asString()
                .contains("repeats", "of \"" + other);
    }

    private static String property(String name, String value) {
        return "  - {property: landfall." + name + ", value: " + value + "}\n";
    }

    private static void contract(String dataset, String month, String properties) throws IOException {
        String yaml = """
                apiVersion: v3.1.0
                kind: DataContract
                id: %s
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: shop, logicalType: string, required: true}
                      - {name: amount, logicalType: number}
                      - {name: month, logicalType: string%s}
                customProperties:
                """.formatted(dataset, month);
        Files.writeString(folder.resolve("datasets/" + dataset + ".odcs.yaml"), yaml + properties);
    }

    private static byte[] csv(String lines) {
        return (HEADER + lines.strip() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** A workbook with the sheets M1, M2 and so on. */
    private static byte[] book(String... sheets) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (XSSFWorkbook book = new XSSFWorkbook()) {
            for (String text : sheets) {
                Sheet sheet = book.createSheet("M" + (book.getNumberOfSheets() + 1));
                text.lines()
                        .forEach(line -> fill(sheet.createRow(sheet.getPhysicalNumberOfRows()), line.split(",", -1)));
            }
            book.write(out);
        }
        return out.toByteArray();
    }

    private static void fill(Row row, String[] cells) {
        for (int i = 0; i < cells.length; i++) {
            if (cells[i].matches("[0-9.]+")) {
                row.createCell(i).setCellValue(Double.parseDouble(cells[i]));
            } else if (cells[i].startsWith("#")) {
                row.createCell(i)
                        .setCellErrorValue(FormulaError.forString(cells[i]).getCode());
            } else {
                row.createCell(i).setCellValue(cells[i]);
            }
        }
    }

    private static LedgerEntry drop(String dataset, String name, byte[] content) throws Exception {
        job.drop(dataset, name, content);
        return job.closed(dataset, name, 1);
    }

    private static LedgerEntry next(LedgerEntry entry) throws Exception {
        return job.closed(
                entry.file().dataset(), entry.file().name(), entry.file().generation() + 1);
    }

    private static LedgerEntry answer(LedgerEntry entry, String choice) throws Exception {
        send("answer", entry, Map.of("question", entry.question().orElseThrow().id(), "choice", choice));
        return next(entry);
    }

    private static String include(String dataset, String name) throws Exception {
        return job.ask(UUID.randomUUID().toString(), "include", Map.of("dataset", dataset, "name", name))
                .message();
    }

    private static void send(String verb, LedgerEntry entry, Map<String, String> more) throws Exception {
        Map<String, String> arguments = new TreeMap<>(more);
        arguments.putAll(
                Map.of("dataset", entry.file().dataset(), "fileId", entry.file().fileId()));
        CommandResult result = job.ask(UUID.randomUUID().toString(), verb, arguments);
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.DONE);
    }

    private static List<String> rows(LedgerEntry entry) throws Exception {
        assertThat(entry.failure()).isEmpty();
        return RunningJob.query(
                "SELECT shop, amount, month FROM " + job.parquet(entry, Part.Kind.CURATED) + " ORDER BY _row");
    }
}
