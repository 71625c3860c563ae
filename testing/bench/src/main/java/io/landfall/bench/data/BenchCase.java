package io.landfall.bench.data;

import io.landfall.contract.edit.ContractEditor;
import io.landfall.generator.SampleTables;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** A case of the benchmark: a number of files of one size with one contract. */
public enum BenchCase {
    /** Sales as most programs export them. */
    PLAIN(SalesFiles.DATASET, "plain: 1 file of 1 GB, sales with quoted Cyrillic names"),
    /** The file of {@link #PLAIN}, compressed. */
    GZIP(SalesFiles.DATASET, "gzip: plain, compressed"),
    /** The rows of {@link #PLAIN} as a Russian accounting program exports them. */
    EXPORT(SalesFiles.DATASET, "export: the rows of plain in Windows-1251, with a title and a total"),
    /** Half as many sales as JSON Lines. */
    JSONL(SalesFiles.DATASET, "jsonl: half as many sales as JSON Lines"),
    /** Five senders with a file a month. */
    SHOPS(SalesFiles.DATASET, "shops: 60 files of five senders, 1 GB in all"),
    /** Exports that repeat rows. */
    OVERLAP(SalesFiles.DATASET, "overlap: 20 exports that overlap by a third, 1 GB in all"),
    /** Text in quotes. */
    PEOPLE("people", 1, 1_000_000_000L, "people: 1 file of 1 GB, text in quotes"),
    /** A recording with formulas, phases and limits. */
    FLIGHT(FlightContract.DATASET, "flight: a ZIP file with 60,000 rows of 200 channels, and formulas"),
    /** One long, narrow file. */
    BIG("sensors", 1, 1_000_000_000L, "big: 1 file of 1 GB"),
    /** The rows of {@link #BIG} with a title, semicolons and a total row, under the same contract. Only Landfall reads it. */
    MESSY("sensors", 1, 1_000_000_000L, "messy: big with a title, semicolons and a total row"),
    /** The rows of {@link #BIG} with their id as the key. */
    KEYED(KeyedSensors.DATASET, 1, 1_000_000_000L, "keyed: big with a key"),
    /** A file with new and updated rows for a large dataset. Its size is set in rows, not in bytes. */
    MERGE(KeyedSensors.DATASET, 1, 0, "merge: a million keyed rows, a tenth of them updates, into 20 million"),
    /** Many files of ordinary size. */
    MID("sensors", 200, 5_000_000L, "mid: 200 files of 5 MB"),
    /** Very many tiny files. */
    SMALL("sensors", 20_000, 5_000L, "small: 20,000 files of 5 KB"),
    /** One recording of a measuring system with 300 channels. */
    WIDE("recording", 1, 1_000_000_000L, "wide: 1 file of 1 GB, 300 channels, Windows-1251"),
    /** Exact decimals. */
    TRADES("trades", 1, 200_000_000L, "trades: 200 MB, exact decimals"),
    /** One XLSX with cells of all types. Its size is set in rows, not in bytes. */
    WORKBOOK("orders", 1, 0, "workbook: 1 XLSX of 500,000 rows and 10 columns");

    private final String dataset;
    private final int files;
    private final long fileBytes;
    private final String title;

    /** A case whose generator decides on its files. */
    BenchCase(String dataset, String title) {
        this(dataset, 1, 0, title);
    }

    BenchCase(String dataset, int files, long fileBytes, String title) {
        this.dataset = dataset;
        this.files = files;
        this.fileBytes = fileBytes;
        this.title = title;
    }

    public static Optional<BenchCase> named(String word) {
        return Arrays.stream(values()).filter(one -> one.word().equals(word)).findFirst();
    }

    /** All names. */
    public static String words() {
        return Arrays.stream(values()).map(BenchCase::word).collect(Collectors.joining(", "));
    }

    public static String title(String word, double scale) {
        String title = named(word).map(one -> one.title).orElse(word);
        return scale == 1 ? title : title + ", × " + scale;
    }

    /** Its name on the command line and in folders. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The contract's id. */
    public String dataset() {
        return dataset;
    }

    /** Number of files at a scale. A case of one file always has one. */
    public int files(double scale) {
        return files == 1 ? 1 : (int) Math.max(2, Math.round(files * scale));
    }

    /** Approximate size of each text file at a scale. */
    public long fileBytes(double scale) {
        return files == 1 ? Math.max(10_000, Math.round(fileBytes * scale)) : fileBytes;
    }

    /** Whether all rows are valid, and Landfall reads them with the contract that it drafts from the files themselves. */
    public boolean isDrafted() {
        return dataset.equals(SalesFiles.DATASET) || this == FLIGHT;
    }

    public boolean hasKey() {
        return dataset.equals(KeyedSensors.DATASET);
    }

    /** The contract's document. */
    public String contract() {
        if (dataset.equals(SalesFiles.DATASET)) {
            return SalesFiles.CONTRACT;
        }
        if (this == FLIGHT) {
            return FlightContract.columns();
        }
        if (this == WORKBOOK) {
            return OrdersWorkbook.CONTRACT;
        }
        return MissingNumbers.declaredIn(hasKey() ? KeyedSensors.contract() : SampleTables.contract(dataset));
    }

    /** The draft of a {@linkplain #isDrafted drafted} case for a new dataset. Only a flight adds anything: its formulas. */
    public byte[] inForce(String draft, String id) {
        ContractEditor editor = new ContractEditor(draft.getBytes(StandardCharsets.UTF_8));
        editor.root().put("id", id);
        if (this == FLIGHT) {
            FlightContract.addFormulas(editor);
        }
        return editor.document();
    }

    /** The name of its generated table. */
    String table() {
        return hasKey() ? KeyedSensors.TABLE : dataset;
    }
}
