package io.landfall.bench.report;

import io.landfall.bench.data.CaseData;
import io.landfall.contract.internal.runtime.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The files, contracts and forms of the benchmark of reports. */
final class ReportData {
    static final String RECORDINGS = "recordings";
    static final String SITES = "sites";

    private static final int CHANNELS = 198;
    private static final int RECORDED_ROWS = 24_000;
    private static final int ROWS_A_FILE = 20_000;
    private static final String HEAD = """
            apiVersion: v3.1.0
            kind: DataContract
            id: %s
            version: 1.0.0
            status: active
            customProperties:
              - property: landfall.filePattern
                value: '**.csv'
              - property: landfall.report
                value: %s
            schema:
              - name: rows
                properties:
                  - {name: time, logicalType: timestamp, logicalTypeOptions: {format: 'yyyy-MM-dd HH:mm:ss.SSS'}}
            """;
    private static final String TIME =
            "strftime(TIMESTAMP '2026-01-01' + to_milliseconds(%s), '%%Y-%%m-%%d %%H:%%M:%%S.%%g')";

    private final Path folder;

    ReportData(Path folder) {
        this.folder = folder;
    }

    /** A query of the form {@code monthly}. */
    static String months() {
        return new String(resource("monthly/months.sql"), StandardCharsets.UTF_8);
    }

    /** Writes contracts; returns their folder. */
    Path contracts() throws IOException {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        String report = "{form: recording-summary, columns: {time: time, phase: phase, speed: c0, height: c1}}";
        Files.writeString(
                datasets.resolve(RECORDINGS + ".odcs.yaml"),
                contract(RECORDINGS, report, CHANNELS) + "      - {name: phase, logicalType: string}\n");
        EvaluationBenchmark.contracts(datasets);
        Files.writeString(
                datasets.resolve(SITES + ".odcs.yaml"),
                HEAD.formatted(SITES, "{form: monthly, columns: {time: time}, onSeal: false}")
                        + """
                              - {name: site, logicalType: string}
                              - {name: v1, logicalType: number}
                              - {name: v2, logicalType: number}
                              - {name: v3, logicalType: number}
                        """.replace("        ", ""));
        return datasets;
    }

    /** The contract of a recording. Further columns may follow it. */
    static String contract(String dataset, String report, int channels) {
        return HEAD.formatted(dataset, report)
                + IntStream.range(0, channels)
                        .mapToObj("      - {name: c%d, logicalType: number}%n"::formatted)
                        .collect(Collectors.joining());
    }

    /** Adds the form to those of the tree, in a folder beside the contracts. */
    void forms(Path ofTree) throws IOException {
        Path forms = folder.resolve("reports");
        Files.createDirectories(forms.resolve("monthly"));
        for (String name : List.of("form.yaml", "months.sql", "template.docx")) {
            Files.write(forms.resolve("monthly").resolve(name), resource("monthly/" + name));
        }
        Path target = Files.createDirectories(forms.resolve("recording-summary"));
        try (var files = Files.list(ofTree.resolve("recording-summary"))) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** A recording of 200 columns. */
    CaseData recording(Connection duckDb, int number) throws SQLException, IOException {
        return recording(duckDb, RECORDINGS, CHANNELS, number);
    }

    /** A recording with so many channels. Only those of {@link #RECORDINGS} bring their phases. */
    CaseData recording(Connection duckDb, String dataset, int count, int number) throws SQLException, IOException {
        String phase = dataset.equals(RECORDINGS) ? ", 'phase ' || r // 2400 AS phase" : "";
        String channels = IntStream.range(0, count)
                .mapToObj(i -> "round(sin(r / %d.0) * 100 + random(), 3) AS c%d".formatted(i + 50 + number, i))
                .collect(Collectors.joining(", "));
        String rows = "SELECT " + TIME.formatted("r * 100") + " AS time, " + channels + phase + " FROM range("
                + RECORDED_ROWS + ") t(r)";
        return data(duckDb, dataset + "-" + number, dataset, 1, RECORDED_ROWS, file -> rows);
    }

    /** Readings of so many files, one each second. */
    CaseData sites(Connection duckDb, int files) throws SQLException, IOException {
        return data(
                duckDb,
                SITES,
                SITES,
                files,
                ROWS_A_FILE,
                file -> "SELECT "
                        + TIME.formatted("(" + (long) file * ROWS_A_FILE + " + r) * 1000")
                        + " AS time, 'site ' || r % 7 AS site, round(random() * 100, 2) AS v1, round(random(), 4) AS v2,"
                        + " r / 2 AS v3 FROM range(" + ROWS_A_FILE + ") t(r)");
    }

    /** Rows of a file by its number. */
    private interface Rows {
        String of(int file);
    }

    private CaseData data(Connection duckDb, String name, String dataset, int files, int rowsAFile, Rows rows)
            throws SQLException, IOException {
        Path place = folder.resolve("data").resolve(name);
        long bytes = 0;
        Files.createDirectories(place.resolve("data"));
        try (Statement statement = duckDb.createStatement()) {
            for (int i = 0; i < files; i++) {
                Path file = place.resolve("data/%s-%04d.csv".formatted(name, i));
                statement.execute("COPY (" + rows.of(i) + ") TO '" + file + "' (FORMAT csv, HEADER)");
                bytes += Files.size(file);
            }
        }
        return new CaseData(
                place, new CaseData.Contents(1, name, dataset, 1, files, bytes, (long) files * rowsAFile, Map.of()));
    }

    static byte[] resource(String name) {
        return Resources.bytes(ReportData.class, name);
    }
}
