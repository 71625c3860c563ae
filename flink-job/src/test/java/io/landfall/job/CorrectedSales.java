package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.drafting.preview.RowRequest;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.job.control.Control;
import io.landfall.job.direct.DirectJob;
import io.landfall.job.direct.Progress;
import io.landfall.rows.export.JoinParts;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A dataset that gets files and commands one by one, through the job's stages without Flink. */
final class CorrectedSales implements AutoCloseable {
    static final String DATASET = "sales";

    private final Path folder;
    private final DirectJob job;
    private int events;

    /** The series may be empty. */
    CorrectedSales(Path scratch, String series, boolean hasKey) throws IOException {
        this(scratch, series, hasKey, "csv");
    }

    CorrectedSales(Path scratch, String series, boolean hasKey, String format) throws IOException {
        this(scratch, series, hasKey, format, "date");
    }

    CorrectedSales(Path scratch, String series, boolean hasKey, String format, String typeOfDay) throws IOException {
        this(scratch, """
                apiVersion: v3.1.0
                kind: DataContract
                id: sales
                version: 1.0.0
                status: active
                customProperties: [{property: landfall.reading, value: ask}, {property: landfall.overview, value: {time: day}}%s]
                schema:
                  - name: rows
                    properties:
                      - {name: id, logicalType: integer, primaryKey: %s}
                      - {name: day, logicalType: %s}
                      - {name: city, logicalType: string}
                      - {name: amount, logicalType: number, logicalTypeOptions: {minimum: 0}}
                """.formatted(
                        ", {property: landfall.format, value: " + format + "}"
                                + (series.isEmpty() ? "" : ", {property: landfall.series, value: " + series + "}"),
                        hasKey,
                        typeOfDay));
    }

    /** With any contract whose id is {@link #DATASET}. */
    CorrectedSales(Path scratch, String contract) throws IOException {
        this.folder = Files.createDirectory(scratch.resolve("folder"));
        this.job = new DirectJob(folder, scratch, Progress.NONE);
        job.apply(new ContractReader.Document("sales.odcs.yaml", contract.getBytes(StandardCharsets.UTF_8)));
    }

    void send(String name, String... rows) throws Exception {
        send(name, ("id;day;city;amount\n" + String.join("\n", rows) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    void send(String name, byte[] content) throws Exception {
        put(name, content);
        process(name);
    }

    void put(String name, byte[] content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Path file = Files.write(folder.resolve(name), content);
        Files.setLastModifiedTime(
                file, FileTime.from(Instant.parse("2026-05-01T00:00:00Z").plusSeconds(60L * events++)));
    }

    /** Has files of the folder arrive together. */
    void process(String... names) throws Exception {
        job.process(new FolderAtRest(folder).scan(job.contract(DATASET), Set.of(names)));
    }

    /** Takes names and values of arguments in turn. */
    CommandResult ask(String verb, String... pairs) throws Exception {
        Map<String, String> arguments = new TreeMap<>(Map.of("dataset", DATASET));
        for (int at = 0; at < pairs.length; at += 2) {
            arguments.put(pairs[at], pairs[at].equals("fileId") ? FileRef.idOf(DATASET, pairs[at + 1]) : pairs[at + 1]);
        }
        EventData.Command command = new EventData.Command(verb, arguments, "web:Vera");
        StageEvent event = new StageEvent("command-" + events++, DATASET, "test", Instant.now(), 0, command);
        return job
                .command(
                        DATASET,
                        (settings, contracts, threads) ->
                                Control.connect(settings, contracts, threads).carryOut(event, command))
                .stream()
                .flatMap(each -> each.data() instanceof CommandResult result ? Stream.of(result) : Stream.empty())
                .findFirst()
                .orElseThrow();
    }

    void order(String verb, String... pairs) throws Exception {
        CommandResult result = ask(verb, pairs);
        assertThat(result.outcome()).as(result.message()).isEqualTo(EventData.Outcome.DONE);
    }

    static String cell(int line, String column, String text) {
        return Json.text(List.of(Map.of("line", line, "column", column, "text", text)));
    }

    /** In Russian and with a reason; returns the reply. */
    String correct(String name, int line, String column, String text) throws Exception {
        return ask(
                        "correct",
                        "fileId",
                        name,
                        "cells",
                        cell(line, column, text),
                        "reason",
                        "by the invoice",
                        "language",
                        "ru")
                .message();
    }

    Hdfs store() {
        return job.store();
    }

    History history() throws IOException {
        return History.read(store(), DATASET);
    }

    List<Doubt> doubts() throws IOException {
        return history().state().doubted().stream()
                .flatMap(version -> version.decision().doubt().stream())
                .toList();
    }

    void answer(String choice) throws Exception {
        order("answer", "question", doubts().get(0).question().id(), "choice", choice);
    }

    /** Answers the only question that has some words. */
    void answer(String words, String choice) throws Exception {
        List<Doubt> found = doubts().stream()
                .filter(doubt -> doubt.text().english().contains(words))
                .toList();
        assertThat(found).as("among %s", doubts()).hasSize(1);
        order("answer", "question", found.get(0).question().id(), "choice", choice);
    }

    RowRequest.Found row(String name, long row) throws Exception {
        Version version = history().state().counting().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return new RowRequest(DATASET, version.id(), row, true).carryOut(store());
    }

    /** An expression over the rows that count, in the order of their ids, as DuckDB reads them. */
    String values(String expression) throws Exception {
        Path table = folder.resolveSibling("table.parquet");
        try (OutputStream out = Files.newOutputStream(table)) {
            new JoinParts(store(), job.contract(DATASET), job.counting(history())).write(out);
        }
        return String.join(" ", RunningJob.query("SELECT " + expression + " FROM '" + table + "' ORDER BY id, 1"));
    }

    String amounts() throws Exception {
        return values("amount::INTEGER");
    }

    @Override
    public void close() {
        job.close();
    }
}
