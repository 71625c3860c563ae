package io.landfall.rows.parsing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.json.JsonLinesReader;
import io.landfall.reading.landed.LandedFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Parses messages that have not landed, with the same result as for those that have. */
public final class MessageRows {
    private MessageRows() {}

    /**
     * Passes all batches to a consumer. A batch is valid until the consumer returns; its lines are those of the messages.
     *
     * @param lines a message in JSON in each line
     * @param length of the lines in bytes
     * @param arrivedAt when they came
     */
    public static void read(
            DatasetContract contract, byte[] lines, int length, Instant arrivedAt, Consumer<SliceBatch> consumer)
            throws IOException {
        JsonLinesReader messages = new JsonLinesReader(new ByteArrayInputStream(lines, 0, length), contract, '\n');
        FileRef file = new FileRef(contract.dataset(), FileRef.idOf(contract.dataset(), FileRef.TOPIC), 1, "");
        RecordRange all = new RecordRange(0, 0, 0, 0, 1, 1, 0);
        LandedFile landed = new LandedFile(
                file,
                length,
                arrivedAt,
                arrivedAt,
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "UTF-8",
                messages.fields(),
                List.of(new LandedFile.Entry(0, "", false, 0, 0)),
                List.of(all),
                List.of(),
                List.of(),
                Map.of());
        UnitSplit split = new UnitSplit(UnitRef.of(file), LocalDate.EPOCH, 0, 1, false, false);
        RangeContext context = RangeContext.of(split, landed, all, contract, true);
        try (BatchReader reader = NameColumns.of(new TableReader(context, messages), context)) {
            SliceBatch batch = reader.next();
            consumer.accept(batch);
            while (!batch.isLast()) {
                batch = reader.next();
                consumer.accept(batch);
            }
        }
    }
}
