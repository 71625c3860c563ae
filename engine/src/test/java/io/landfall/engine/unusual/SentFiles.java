package io.landfall.engine.unusual;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.engine.inspection.ContractsOf;
import io.landfall.engine.parsing.ParsedText;
import io.landfall.engine.validation.TypedBatch;
import io.landfall.engine.validation.Validation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A dataset that gets one CSV file after the other. No one confirms an unusual file. */
final class SentFiles {
    private final DatasetContract contract;
    private final Validation validation = new Validation();
    private final Baseline baseline = new Baseline(file -> true);
    private int sent;

    /** Columns are written as {@code name:type}. */
    SentFiles(String columns) {
        contract = ContractsOf.table(
                CsvDialect.DEFAULT,
                Stream.of(columns.split(" ", -1))
                        .map(column -> column.split(":", -1))
                        .map(parts -> Column.of(parts[0], parts[0], type(parts[1])))
                        .toList());
    }

    private static ColumnType type(String name) {
        return switch (name) {
            case "date" -> new ColumnType.Date("yyyy-MM-dd");
            case "time" -> new ColumnType.Timestamp("yyyy-MM-dd'T'HH:mm:ss", "");
            case "number" -> new ColumnType.Float64();
            case "money" -> new ColumnType.Decimal(18, 5);
            default -> new ColumnType.Text();
        };
    }

    int place(String column) {
        return contract.indexOf(column);
    }

    /** The notes that a file gets; an empty sender is unknown. */
    List<Message> send(String sender, List<String> rows) throws IOException {
        Profile file = profile(sender, rows);
        List<Message> notes = Comparison.notes(file, baseline.peersOf(file), contract);
        if (notes.stream().noneMatch(Unusual::isReason)) {
            baseline.add(file);
        }
        return notes;
    }

    /** The notes that a file would get. */
    List<Message> attempt(String sender, List<String> rows) throws IOException {
        Profile file = profile(sender, rows);
        return Comparison.notes(file, baseline.peersOf(file), contract);
    }

    private Profile profile(String sender, List<String> rows) {
        TypedBatch batch = validation.validate(ParsedText.batch(
                contract,
                contract.columns().stream().map(Column::name).toList(),
                (String.join("\n", rows) + "\n").getBytes(StandardCharsets.UTF_8),
                rows.size() + 1));
        assertThat(batch.selected()).isEqualTo(rows.size());
        FiguresSampler sampler = new FiguresSampler(contract.columns());
        sampler.add(batch, rows.size());
        Instant time = Instant.ofEpochSecond(sent++);
        return new Profile(
                new FileRef("any", FileRef.idOf("any", time.toString()), 1, "any.csv"),
                Optional.of(sender).filter(name -> !name.isEmpty()),
                time,
                time,
                new RowCounts(rows.size(), rows.size(), 0, 0),
                Json.read(Json.bytes(sampler.figures()), Figures.class));
    }
}
