package io.landfall.engine.trial;

import io.landfall.contract.message.Message;
import io.landfall.engine.cell.FileRecords;
import io.landfall.engine.manifest.LandedFile;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.validation.RejectedRow;
import io.landfall.format.source.UnreadableFileException;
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
