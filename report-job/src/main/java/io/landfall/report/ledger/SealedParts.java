package io.landfall.report.ledger;

import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkThrowable;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/** The parts with good rows that ledger entries name: whether a report can read them, and what to do if it can't. */
public final class SealedParts {
    private static final Map<String, String> CONTRACT_WORDS = Map.of(
            "bigint", "integer",
            "double", "number",
            "timestamp_ntz", "timestamp",
            "timestamp", "timestamp with a zone");

    private final Path root;
    private final List<LedgerEntry> entries;

    /**
     * Takes the entries of a report.
     *
     * @param root what the parts' paths are below
     */
    public SealedParts(Path root, List<LedgerEntry> entries) {
        this.root = root;
        this.entries = entries;
    }

    /**
     * Refuses parts that were written when a column had another type. Spark fails on some of them and misreads others: it
     * takes the decimal 1.5 for the number 15, and local time for UTC. All parts that were written under one contract are
     * alike, so the footer of one is read.
     *
     * @param contractSha256 the hash of the current contract
     * @param wanted the columns that the report reads
     */
    public void checkTypes(SparkSession spark, String contractSha256, StructType wanted) {
        Map<String, LedgerEntry> byContract = entries.stream()
                .filter(entry -> !entry.contractSha256().equals(contractSha256))
                .filter(entry -> !entry.parts(Part.Kind.CURATED).isEmpty())
                .collect(Collectors.toMap(LedgerEntry::contractSha256, Function.identity(), (one, other) -> one));
        for (LedgerEntry entry : byContract.values()) {
            Part part = entry.parts(Part.Kind.CURATED).get(0);
            StructType stored =
                    spark.read().parquet(new Path(root, part.path()).toString()).schema();
            for (StructField field : wanted.fields()) {
                if (stored.getFieldIndex(field.name()).isDefined()) {
                    check(entry, field, stored.apply(field.name()));
                }
            }
        }
    }

    private static void check(LedgerEntry entry, StructField wanted, StructField stored) {
        if (!stored.dataType().equals(wanted.dataType())) {
            String dataset = entry.file().dataset();
            throw new ReportRefusedException(Message.of("report.type-changed")
                    .with("column", wanted.name())
                    .with("type", words(wanted))
                    .with("dataset", dataset)
                    .with("before", words(stored))
                    .with("file", entry.file().name()));
        }
    }

    private static String words(StructField field) {
        String type = field.dataType().simpleString();
        return CONTRACT_WORDS.getOrDefault(type, type);
    }

    /**
     * Throws an exception with the path and the remedy, if a part of a file caused the failure.
     *
     * @throws ReportRefusedException if it is missing
     * @throws IOException if it can't be read
     */
    public void explain(Exception failure) throws IOException {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SparkThrowable spark
                    && spark.getMessageParameters().containsKey("path")) {
                String condition = String.valueOf(spark.getCondition());
                String path = String.valueOf(spark.getMessageParameters().get("path"));
                if (condition.equals("PATH_NOT_FOUND") || condition.equals("FAILED_READ_FILE.FILE_NOT_EXIST")) {
                    throw new ReportRefusedException(
                            Message.of("report.part-missing").with("path", path).with("remedy", remedy(path)), failure);
                }
                if (condition.startsWith("FAILED_READ_FILE")) {
                    throw new IOException(path + " can't be read; if it is damaged, " + remedy(path), failure);
                }
            }
        }
    }

    /** Names of files are foreign text, so none stands in a command that people may copy. */
    private Message remedy(String path) {
        String name = "/" + new Path(path).getName();
        return entries.stream()
                .filter(entry -> entry.parts(Part.Kind.CURATED).stream()
                        .anyMatch(part -> part.path().endsWith(name)))
                .findFirst()
                .map(LedgerEntry::file)
                .map(file -> Message.of("report.reprocess-file")
                        .with("file", file.name())
                        .with("dataset", file.dataset()))
                .orElse(Message.of("report.reprocess"));
    }
}
