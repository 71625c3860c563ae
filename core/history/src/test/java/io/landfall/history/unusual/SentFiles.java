package io.landfall.history.unusual;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.history.unusual.Comparison.Result;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.inspection.ContractsOf;
import io.landfall.rows.parsing.ParsedText;
import io.landfall.rows.profile.Figures;
import io.landfall.rows.profile.FiguresSampler;
import io.landfall.rows.validation.Validation;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A dataset that gets CSV files, one by one or in units. No one confirms an unusual file. */
final class SentFiles {
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private final DatasetContract contract;
    private final Validation validation = new Validation();
    private final List<Profile> usual = new ArrayList<>();
    private final List<Doubted> doubted = new ArrayList<>();
    private int sent;

    /** A file with its rows. */
    record Sent(String name, List<String> rows) {}

    /** Columns are written as {@code name:type}. */
    SentFiles(String columns) {
        this(ContractsOf.table(
                CsvDialect.DEFAULT,
                Stream.of(columns.split(" ", -1))
                        .map(column -> column.split(":", -1))
                        .map(parts -> Column.of(parts[0], parts[0], type(parts[1])))
                        .toList()));
    }

    SentFiles(DatasetContract contract) {
        this.contract = contract;
    }

    private static ColumnType type(String name) {
        return switch (name) {
            case "date" -> new ColumnType.Date("yyyy-MM-dd");
            case "time" -> new ColumnType.Timestamp("yyyy-MM-dd'T'HH:mm:ss", "");
            case "integer" -> new ColumnType.Int64();
            case "number" -> new ColumnType.Float64();
            case "money" -> new ColumnType.Decimal(18, 5);
            default -> new ColumnType.Text();
        };
    }

    int place(String column) {
        return contract.indexOf(column);
    }

    /** The notes that a file gets; an empty sender is unknown. */
    List<Message> send(String sender, List<String> rows) {
        return judge(List.of(profile(sender, "file" + sent + ".csv", rows)), true).values().stream()
                .flatMap(result -> result.notes().stream())
                .toList();
    }

    /** The notes that a file would get. */
    List<Message> attempt(String sender, List<String> rows) {
        return judge(List.of(profile(sender, "file" + sent + ".csv", rows)), false).values().stream()
                .flatMap(result -> result.notes().stream())
                .toList();
    }

    /** The results of the files of one unit, by name. A folder is a sender. */
    Map<String, Result> sendTogether(List<Sent> files) {
        return judge(
                files.stream()
                        .map(file -> profile(file.name().replaceFirst("/?[^/]*$", ""), file.name(), file.rows()))
                        .toList(),
                true);
    }

    /** The files in doubt. */
    List<Doubted> doubted() {
        return List.copyOf(doubted);
    }

    int keptProfiles() {
        return usual.size();
    }

    private Map<String, Result> judge(List<Profile> unit, boolean keeps) {
        Baseline baseline = new Baseline();
        usual.forEach(baseline::add);
        doubted.forEach(baseline::add);
        unit.forEach(baseline::expect);
        Map<String, Result> results = new TreeMap<>();
        for (Profile file : unit.stream().sorted(Profile.BY_DATE).toList()) {
            Result result = new Comparison(contract, baseline).judge(file);
            results.put(file.file().name(), result);
            if (keeps && result.isUnusual()) {
                Optional<String> question = result.sharedQuestion()
                        .or(() -> Optional.of(file.file().fileId()))
                        .filter(any -> Comparison.holds(contract, result.notes()));
                doubted.add(Doubted.of(file, result.notes(), question));
                baseline.add(doubted.get(doubted.size() - 1));
            } else if (keeps) {
                usual.add(file);
                baseline.add(file);
            }
        }
        Set<FileRef> kept = KeptProfiles.of(usual.stream());
        usual.removeIf(file -> !kept.contains(file.file()));
        return results;
    }

    private Profile profile(String sender, String name, List<String> rows) {
        TypedBatch batch = validation.validate(ParsedText.batch(
                contract,
                contract.columns().stream().map(Column::name).toList(),
                (String.join("\n", rows) + "\n").getBytes(StandardCharsets.UTF_8),
                rows.size() + 1));
        assertThat(batch.selected()).isEqualTo(rows.size());
        FiguresSampler sampler = new FiguresSampler(contract.columns());
        sampler.add(batch, rows.size());
        Instant time = START.plusSeconds(sent++);
        return new Profile(
                        new FileRef("any", FileRef.idOf("any", name), 1, name),
                        Optional.of(sender).filter(known -> !known.isEmpty()),
                        time,
                        time,
                        new RowCounts(rows.size(), rows.size(), 0, 0),
                        Json.read(Json.bytes(sampler.figures()), Figures.class),
                        Optional.empty(),
                        Optional.empty())
                .under(contract);
    }
}
