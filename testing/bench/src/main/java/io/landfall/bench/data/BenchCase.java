package io.landfall.bench.data;

import io.landfall.generator.SampleTables;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A case of the benchmark: a number of files of one size with one contract. */
public enum BenchCase {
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
    /** Text in quotes. */
    PEOPLE("people", 1, 200_000_000L, "people: 200 MB, text in quotes"),
    /** Exact decimals. */
    TRADES("trades", 1, 200_000_000L, "trades: 200 MB, exact decimals"),
    /** One XLSX with cells of all types. Its size is set in rows, not in bytes. */
    WORKBOOK("orders", 1, 0, "workbook: 1 XLSX of 500,000 rows and 10 columns");

    private final String dataset;
    private final int files;
    private final long fileBytes;
    private final String title;

    BenchCase(String dataset, int files, long fileBytes, String title) {
        this.dataset = dataset;
        this.files = files;
        this.fileBytes = fileBytes;
        this.title = title;
    }

    public static Optional<BenchCase> named(String word) {
        return Arrays.stream(values()).filter(one -> one.word().equals(word)).findFirst();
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

    public boolean hasKey() {
        return dataset.equals(KeyedSensors.DATASET);
    }

    /** The contract's document. */
    public String contract() {
        if (this == WORKBOOK) {
            return OrdersWorkbook.CONTRACT;
        }
        return MissingNumbers.declaredIn(hasKey() ? KeyedSensors.contract() : SampleTables.contract(dataset));
    }

    /** The name of its generated table. */
    String table() {
        return hasKey() ? KeyedSensors.TABLE : dataset;
    }
}
