package io.landfall.contract.dataset;

import io.landfall.contract.internal.closing.Harmless;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Where the good rows of a dataset are published ({@code landfall.publish}).
 *
 * @param database whether they are in PostgreSQL
 * @param last how long after it was sealed the rows of a file are there; as long as they count if empty
 * @param every one row of so many is there, by its number in the file
 * @param sameKey which rows are there if several files have some with the same key; all of them if empty
 * @param files kinds of the files with its good rows that lie beside the reports
 * @param month a column with dates, if there is such a file for each month and not for each file that came
 * @param cassandra a table in Cassandra that has them, too
 * @param exactCsv whether CSV files are for programs: texts that look like formulas get no apostrophe
 * @param titles whether workbooks have the titles of columns, and days as their readers write them
 * @param widen whether a column in PostgreSQL is widened for another type of number, in place of a second column
 */
public record PublishRules(
        boolean database,
        Optional<Duration> last,
        int every,
        Optional<SameKey> sameKey,
        @Harmless List<Kind> files,
        @Harmless Optional<String> month,
        @Harmless Optional<KeyTable> cassandra,
        @Harmless boolean exactCsv,
        @Harmless boolean titles,
        @Harmless boolean widen) {
    /** All rows are in PostgreSQL. */
    public static final PublishRules DEFAULT = new PublishRules(
            true, Optional.empty(), 1, Optional.empty(), List.of(), Optional.empty(), Optional.empty());

    public PublishRules {
        files = List.copyOf(files);
    }

    /** Rules whose CSV files are for spreadsheets. */
    public PublishRules(
            boolean database,
            Optional<Duration> last,
            int every,
            Optional<SameKey> sameKey,
            List<Kind> files,
            Optional<String> month,
            Optional<KeyTable> cassandra) {
        this(database, last, every, sameKey, files, month, cassandra, false, false, false);
    }

    /**
     * What happens to rows of several files that have the same key.
     *
     * @param columns the primary key
     */
    public record SameKey(List<String> columns, Kept kept) {
        public SameKey {
            columns = List.copyOf(columns);
        }
    }

    /**
     * A table with one row for each primary key.
     *
     * @param table its name
     * @param key all columns of the key, those of the partition first
     * @param partition columns whose rows lie together
     */
    public record KeyTable(String table, List<String> key, List<String> partition) {
        public KeyTable {
            key = List.copyOf(key);
            partition = List.copyOf(partition);
        }
    }

    /** Which of several rows is kept; files are in the order of their time of modification. */
    public enum Kept {
        /** That of the last file. */
        LAST,
        /** That of the first file. */
        FIRST,
        /** That of the first file, and the others are among the rejected rows. */
        REJECT
    }

    /** A kind of file. */
    public enum Kind {
        /** A workbook, with the rejected rows on a second sheet. */
        XLSX,
        /** Text. */
        CSV,
        /** Columns with their types. */
        PARQUET;

        /** The end of such a file's name. */
        public String suffix() {
            return "." + name().toLowerCase(Locale.ROOT);
        }
    }
}
