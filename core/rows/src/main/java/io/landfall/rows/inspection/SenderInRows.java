package io.landfall.rows.inspection;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.sender.Senders;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.title.TitleColumns;
import io.landfall.rows.parsing.BatchPool;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.storage.schema.SampleRows;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Recognises the sender of a file by its title or its first valid rows. */
public final class SenderInRows {

    private SenderInRows() {}

    /** Of a file that waits with a question, as the likeliest answers would read it. */
    public static Optional<String> assumed(DatasetContract contract, Original original, Map<String, String> answers)
            throws IOException {
        try {
            return find(
                    contract,
                    original,
                    new InspectContent(contract, Long.MAX_VALUE, answers).inspect(original, Decisions.Asker.ASSUME));
        } catch (UnreadableFileException e) {
            return Optional.empty(); // these answers refuse it
        }
    }

    /** Of an inspected file. */
    public static Optional<String> find(DatasetContract contract, Original original, Inspection found)
            throws IOException {
        if (!contract.senders().haveMarks()) {
            return Optional.empty();
        }
        if (TitleColumns.ofSender(contract).isPresent()) {
            return found.layout().flatMap(layout -> TitleColumns.sender(contract, layout));
        }
        DatasetContract alone = Previews.ofContentAlone(contract);
        SampleRows sample = new SampleRows(alone).keeping(Senders.MAX_ROWS);
        Validation validation = Validation.withoutAudit();
        try {
            LocalRows.readWhile(
                    Previews.anonymous(original, found, found.ranges()), alone, original, new BatchPool(), batch -> {
                        sample.add(validation.validate(batch));
                        return batch.firstRow() + batch.rows() <= Senders.MAX_ROWS;
                    });
        } catch (UnreadableFileException e) {
            return Optional.empty(); // processing reports it
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        return of(contract.senders(), sample);
    }

    /** Of the rows that a sample has kept. */
    public static Optional<String> of(Senders senders, SampleRows sample) {
        return senders.ofRows(
                sample.result().columns().stream().map(TableSample.Column::name).toList(), sample.kept());
    }
}
