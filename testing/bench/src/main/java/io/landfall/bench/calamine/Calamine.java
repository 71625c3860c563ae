package io.landfall.bench.calamine;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.bench.contestant.Contestant;
import io.landfall.bench.contestant.ContestantOptions;
import io.landfall.bench.contestant.Outcome;
import io.landfall.bench.contestant.RuleSql;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.measure.ProcessMeter;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A Python process that keeps running: reads a workbook with fastexcel (calamine), checks the contract's rules with
 * Polars, and writes good and bad rows as Parquet. CPU time and memory are those of Python alone.
 */
public final class Calamine implements Contestant {
    /** The message for a machine without it. */
    public static final String NOT_INSTALLED = """
            calamine is left out: it needs python3 on the PATH with fastexcel, polars and pyarrow. To install them:
              micromamba create -n calamine -c conda-forge python fastexcel polars pyarrow
              micromamba run -n calamine ./landfall bench --case workbook\
            """;

    private static final String PYTHON = "python3";
    private static final String SCRIPT = "contestant.py";
    private static final RuleSql RULES = new RuleSql(
            Column::name,
            (value, pattern) -> "regexp_like(" + value + ", '^(?:' || " + pattern + " || ')$')",
            text -> "'" + text.replace("'", "''") + "'");

    private final Process python;
    private final BufferedWriter requests;
    private final BufferedReader replies;
    private final long pid;

    /** Starts Python and waits until it has loaded its libraries. */
    public Calamine(ContestantOptions options) throws IOException {
        Path script = options.folder().resolve(SCRIPT);
        try (InputStream in = Objects.requireNonNull(Calamine.class.getResourceAsStream(SCRIPT))) {
            Files.write(script, in.readAllBytes());
        }
        ProcessBuilder command = new ProcessBuilder(PYTHON, script.toString());
        command.environment().put("POLARS_MAX_THREADS", Integer.toString(options.threads()));
        python = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        requests = python.outputWriter(StandardCharsets.UTF_8);
        replies = python.inputReader(StandardCharsets.UTF_8);
        pid = Long.parseLong(awaitReply()); // python3 can be a wrapper with another id
    }

    /** Whether {@code python3} on the PATH has the libraries. */
    public static boolean isInstalled() throws InterruptedException {
        return isInstalled(PYTHON);
    }

    static boolean isInstalled(String interpreter) throws InterruptedException {
        ProcessBuilder imports = new ProcessBuilder(interpreter, "-c", "import fastexcel, polars, pyarrow")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            return imports.start().waitFor() == 0;
        } catch (IOException e) {
            return false; // there is no such program
        }
    }

    @Override
    public Outcome run(CaseData data, Path output) throws IOException {
        String good = output.resolve("good.parquet").toString();
        String bad = output.resolve("bad.parquet").toString();
        String request = request(data).put("good", good).put("bad", bad) + "\n";
        ProcessMeter meter = ProcessMeter.begin(List.of(pid));
        long begin = System.nanoTime();
        requests.write(request);
        requests.flush();
        awaitReply();
        double wall = (System.nanoTime() - begin) / 1e9;
        ProcessMeter.Cost cost = meter.end();
        return new Outcome(wall, cost.cpuSeconds(), cost.peakBytes(), List.of(good), List.of(bad), Map.of());
    }

    private static ObjectNode request(CaseData data) throws IOException {
        DatasetContract contract = data.contract();
        ObjectNode request = Json.mapper().createObjectNode();
        ObjectNode types = request.putObject("types");
        contract.columns().forEach(column -> types.put(column.name(), RuleSql.type(column.type())));
        return request.put("file", data.files().get(0).toString()).put("broken", RULES.broken(contract));
    }

    private String awaitReply() throws IOException {
        String line = replies.readLine();
        if (line == null) {
            throw new IOException(PYTHON + " ended unexpectedly; its error is in the log");
        }
        return line;
    }

    @Override
    public void close() {
        python.destroy();
    }
}
