package io.landfall.bench.polars;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.bench.contestant.Contestant;
import io.landfall.bench.contestant.ContestantKind;
import io.landfall.bench.contestant.ContestantOptions;
import io.landfall.bench.contestant.Outcome;
import io.landfall.bench.contestant.RuleSql;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.data.MissingNumbers;
import io.landfall.bench.measure.ProcessMeter;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.runtime.Resources;
import io.landfall.contract.json.Json;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A Python process that keeps running: reads text, or a workbook with fastexcel (calamine), checks the contract's rules with
 * Polars, and writes good and bad rows as Parquet. CPU time and memory are those of Python alone.
 */
public class Polars implements Contestant {
    /** The libraries that its contestants import. */
    public static final Map<ContestantKind, List<String>> LIBRARIES = Map.of(
            ContestantKind.POLARS,
            List.of("polars"),
            ContestantKind.POLARS_PLAIN,
            List.of("polars"),
            ContestantKind.CALAMINE,
            List.of("fastexcel", "polars", "pyarrow"));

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
    public Polars(ContestantOptions options) throws IOException {
        Path script = options.folder().resolve(SCRIPT);
        Files.write(script, Resources.bytes(Polars.class, SCRIPT));
        ProcessBuilder command = new ProcessBuilder(PYTHON, script.toString());
        command.environment().put("POLARS_MAX_THREADS", Integer.toString(options.threads()));
        python = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        requests = python.outputWriter(StandardCharsets.UTF_8);
        replies = python.inputReader(StandardCharsets.UTF_8);
        pid = Long.parseLong(awaitReply()); // python3 can be a wrapper with another id
    }

    /** Reads typed values and writes all rows. */
    public static final class Plain extends Polars {

        public Plain(ContestantOptions options) throws IOException {
            super(options);
        }

        @Override
        boolean checks() {
            return false;
        }
    }

    boolean checks() {
        return true;
    }

    /** The message for a machine that lacks what a contestant needs of Python; empty if nothing is missing. */
    public static Optional<String> missing(ContestantKind kind) throws InterruptedException {
        List<String> libraries = LIBRARIES.getOrDefault(kind, List.of());
        return libraries.isEmpty() || isInstalled(PYTHON, libraries)
                ? Optional.empty()
                : Optional.of("""
        %s is left out: it needs python3 on the PATH with %s. To install and use that:
          micromamba create -n polars -c conda-forge python fastexcel polars pyarrow
          micromamba run -n polars ./landfall bench\
        """.formatted(kind.word(), String.join(", ", libraries)));
    }

    static boolean isInstalled(String interpreter, List<String> libraries) throws InterruptedException {
        ProcessBuilder imports = new ProcessBuilder(interpreter, "-c", "import " + String.join(", ", libraries))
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

        String request = request(data).put("output", output.toString()).put("checks", checks()) + "\n";
        ProcessMeter meter = ProcessMeter.begin(List.of(pid));
        long begin = System.nanoTime();
        requests.write(request);
        requests.flush();
        awaitReply();
        return Outcome.since(begin, meter, output.resolve("good-*.parquet"), output.resolve("bad-*.parquet"));
    }

    private static ObjectNode request(CaseData data) throws IOException {
        DatasetContract contract = data.contract();
        ObjectNode request = Json.mapper().createObjectNode();
        ObjectNode types = request.putObject("types");
        contract.columns().forEach(column -> types.put(column.name(), RuleSql.type(column.type())));
        ObjectNode formats = request.putObject("formats");
        for (Column column : contract.columns()) {
            if (column.type() instanceof ColumnType.Timestamp time) {
                formats.put(column.name(), RuleSql.strptime(time.format(), "%3f"));
            } else if (column.type() instanceof ColumnType.Date day) {
                formats.put(column.name(), RuleSql.strptime(day.format(), ""));
            }
        }
        ObjectNode missing = request.putObject("missing");
        contract.columns().stream()
                .filter(MissingNumbers::occurIn)
                .forEach(column -> missing.put(column.name(), MissingNumbers.WORD));
        ArrayNode unique = request.putArray("unique");
        contract.fileRules().keys().forEach(key -> unique.add(key.get(0))); // the keys of all cases have one column
        ArrayNode files = request.putArray("files");
        data.files().forEach(file -> files.add(file.toString()));
        RuleSql ofText = new RuleSql(
                column -> column.type() instanceof ColumnType.Text ? column.name() : "typed_" + column.name(),
                RULES.matches(),
                RULES.text());
        RULES.conditions(contract).forEach(request.putObject("rules")::put);
        ofText.conditions(contract).forEach(request.putObject("text_rules")::put);
        return request.put("case", data.contents().name())
                .put("delimiter", String.valueOf(contract.csv().delimiter()))
                .put("decimal_comma", contract.csv().decimalSeparator() == ',')
                .put("utf8", contract.csv().charset().equals("UTF-8"));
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
