package io.landfall.report.ledger;

import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import java.io.IOException;
import java.util.List;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkThrowable;

/** The parts with good rows that ledger entries name: what to do if a report can't read them. */
public final class SealedParts {

    private final List<? extends FileParts> entries;

    /** Takes the entries of a report. */
    public SealedParts(List<? extends FileParts> entries) {
        this.entries = entries;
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
                .map(FileParts::file)
                .map(file -> Message.of("report.reprocess-file")
                        .with("file", file.name())
                        .with("dataset", file.dataset()))
                .orElse(Message.of("report.reprocess"));
    }
}
