package io.landfall.drafting.trial;

import io.landfall.contract.message.Message;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.cell.FileRecords;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the SQL of a contract over a file with corrections that are not made yet. */
public final class CorrectionTrial {
    private CorrectionTrial() {}

    /** Passes on the rows that it rejects. Returns why it refuses the whole file, if it does. */
    public static Optional<Message> run(FileRecords records, String hdfs, Consumer<RejectedRow> rejects)
            throws IOException {
        LandedFile landed = records.file();
        SourceFile source =
                new SourceFile(landed.file().name(), records.original(), landed.arrivedAt(), landed.parameters(), hdfs);
        try (SqlTrial sql = new SqlTrial()) {
            return sql.run(
                    records.contract(),
                    source,
                    landed,
                    records.corrections(),
                    batch -> {},
                    rejects,
                    (files, parts, result) -> Optional.empty());
        } catch (UnreadableFileException e) {
            return Optional.of(e.coded());
        }
    }
}
