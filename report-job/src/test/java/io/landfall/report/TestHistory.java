package io.landfall.report;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A dataset of stock with a history that is written change by change, without the job's rules. */
final class TestHistory {
    static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: stock
            name: Stock
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: ordered, logicalType: date}
                  - {name: booked, logicalType: timestamp, logicalTypeOptions: {defaultTimezone: Europe/Moscow}}
                  - {name: item, businessName: Item, logicalType: string}
                  - {name: quantity, businessName: Quantity, logicalType: integer}
                  - {name: price, businessName: Price, logicalType: number, customProperties: [{property: landfall.unit, value: EUR}]}
            customProperties:
              - {property: landfall.report, value: {form: table-totals, columns: {time: ordered}}}
              - {property: landfall.overview, value: {time: booked, category: item}}
              - {property: landfall.senders, value: [{name: North}, {name: South}, {name: East}]}
            """;

    private final Path folder;
    private final String dataset;
    private final TestWarehouse warehouse;
    private DatasetContract contract;
    private long number;
    private Instant now = Instant.EPOCH;
    private int rejected;
    private UnaryOperator<LedgerEntry.Builder> amendment = UnaryOperator.identity();

    TestHistory(Path folder, String yaml) throws IOException {
        this(folder, "stock", yaml);
    }

    TestHistory(Path folder, String dataset, String yaml) throws IOException {
        this.folder = folder;
        this.dataset = dataset;
        this.warehouse = new TestWarehouse(folder.resolve("hdfs"));
        write(Upgrade.marker(), new byte[0]);
        this.contract = apply(yaml);
    }

    /** The contract with a series, unless that is empty. */
    static String contract(String series) {
        return CONTRACT + (series.isEmpty() ? "" : "  - {property: landfall.series, value: " + series + "}\n");
    }

    DatasetContract apply(String yaml) throws IOException {
        byte[] document = ContractReader.complete(Files.writeString(folder.resolve(dataset + ".odcs.yaml"), yaml));
        contract = ContractReader.read(dataset + ".odcs.yaml", document);
        write(Layout.contract(dataset, contract.sha256()), document);
        return contract;
    }

    /** Each later file has so many rejected rows. */
    void reject(int rows) {
        rejected = rows;
    }

    /** Later changes are made a day later. */
    void passDay() {
        now = now.plus(Duration.ofDays(1));
    }

    /** Adds to the entry of each later file. */
    void amend(UnaryOperator<LedgerEntry.Builder> change) {
        amendment = change;
    }

    TestWarehouse warehouse() {
        return warehouse;
    }

    /** Accepts rows of item, quantity and price that were booked at a time in Moscow, and ordered in January. */
    Version accept(String name, int generation, String sender, String time, String... rows) throws IOException {
        return accept(
                TestWarehouse.file(dataset, name, generation),
                sender,
                LocalDateTime.parse(time),
                rows.length,
                "SELECT DATE '2026-01-05' AS ordered, TIMESTAMPTZ '" + time
                        + ":00+03' AS booked, i AS item, q::BIGINT AS quantity, p::DOUBLE AS price" + " FROM (VALUES ("
                        + String.join("), (", rows) + ")) t(i, q, p)");
    }

    /** Accepts the rows of a query. */
    Version accept(FileRef file, String sender, LocalDateTime booked, int rows, String query) throws IOException {
        String part = warehouse.part(file, 0, query);

        LedgerEntry entry = amendment
                .apply(LedgerEntry.of(UnitRef.of(file), file))
                .contract(contract.version(), contract.sha256())
                .time(LedgerEntry.SEALED, booked.toInstant(ZoneOffset.UTC))
                .ranges(List.of(new RangeResult(
                        0,
                        0,
                        1,
                        new RowCounts(rows + rejected, rows, rejected, 0),
                        Map.of(),
                        List.of(new Part(Part.Kind.CURATED, part, rows, 0)))))
                .build();
        warehouse.write(entry);
        Version version = Version.of(
                entry,
                new Version.Facts(
                        sender, Optional.of(new Span(booked, booked)), Optional.of(booked), Optional.empty()));
        return commit(version.with(version.decision().to(Decision.Status.ACCEPTED, "")), RowSet.NONE);
    }

    Version commit(Version version, RowSet ended) throws IOException {
        return commit(
                version,
                ended,
                new Effect.Slice(version.sender(), "", version.facts().span(), 1, 0, 0, List.of()));
    }

    Version commit(Version version, RowSet ended, Effect.Slice effect) throws IOException {
        number++;
        write(
                HistoryLayout.change(dataset, number),
                Json.bytes(new Change(
                        number,
                        new Change.Cause(Change.Kind.ARRIVAL, "", now, "", Message.NONE, 0),
                        contract.sha256(),
                        List.of(),
                        List.of(version),
                        List.of(),
                        List.of(new Change.Rows(version.id(), ended, RowSet.NONE, RowSet.NONE)),
                        List.of(new Place(
                                version.stored().file(),
                                version.stored().unit(),
                                Place.Outcome.READ,
                                version.id(),
                                false)),
                        new Effect(List.of(effect)))));
        return version;
    }

    /** Adds a file that arrives after all others, and waits with a question. */
    void ask(String name, Map<String, String> parameters) throws IOException {
        FileRef file = TestWarehouse.file(dataset, name, 1);
        Message text = Message.text("Is it so?");
        Question question = new Question(
                Question.Kind.UNUSUAL,
                "",
                "0",
                text,
                List.of(new Question.Choice("keep", text), new Question.Choice(Question.REFUSE, text)));
        LedgerEntry entry = LedgerEntry.of(UnitRef.of(file), file)
                .contract(contract.version(), contract.sha256())
                .time(LedgerEntry.SEALED, Instant.parse("2027-01-01T00:00:00Z"))
                .companions(List.of(), parameters)
                .failed(new LedgerEntry.Failure(
                        "landing", Question.REASON, text.english(), text, Optional.of(question)))
                .build();
        warehouse.write(entry);
        number++;
        write(
                HistoryLayout.change(dataset, number),
                Json.bytes(new Change(
                        number,
                        new Change.Cause(Change.Kind.ARRIVAL, "", now, "", Message.NONE, 0),
                        contract.sha256(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(new Place(file, entry.unit(), Place.Outcome.ASKS, "", false)),
                        Effect.NONE)));
    }

    /** Closes a period, a day after the last change. */
    void close(String period) throws IOException {
        passDay();
        number++;
        ClosedPeriod closed =
                new ClosedPeriod(CalendarPeriod.parse(period).orElseThrow(), now, "", number, 0, Optional.empty());
        write(
                HistoryLayout.change(dataset, number),
                Json.bytes(new Change(
                        number,
                        new Change.Cause(Change.Kind.CLOSING, "", now, "", Message.NONE, 0),
                        contract.sha256(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Effect.NONE,
                        Optional.of(new Closing(List.of(closed), List.of(), List.of(), List.of())))));
    }

    void write(String path, byte[] content) throws IOException {
        Path target = warehouse.root().resolve(path);
        Files.createDirectories(target.getParent());
        Files.write(target, content);
    }
}
