package io.landfall.cli.combine.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.landfall.cli.combine.CombineCommand;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.deployer.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/**
 * The output of one call of {@code combine}.
 *
 * @param table the largest table, as CSV
 * @param errors the standard error
 */
record Combined(int exitCode, JsonNode json, String table, String errors) {
    /** Writes the table and the JSON beside the folder, under its name. */
    static Combined withYes(Path folder, List<String> options) throws IOException {
        return run(
                folder,
                options.isEmpty() ? "" : "-answered",
                ".csv",
                Stream.concat(options.stream(), Stream.of("--yes")).toList(),
                InputStream.nullInputStream(),
                new ByteArrayOutputStream());
    }

    /** Runs as on a terminal, whose prompts go to {@code screen}. The names of the results end with "-answered". */
    static Combined onTerminal(Path folder, List<String> options, InputStream keyboard, ByteArrayOutputStream screen)
            throws IOException {
        return run(folder, "-answered", ".csv", options, keyboard, screen);
    }

    /** Writes a workbook beside the folder, under its name. The result's {@code table} is empty. */
    static Combined toWorkbook(Path folder, List<String> options, InputStream keyboard, ByteArrayOutputStream screen)
            throws IOException {
        return run(folder, "", ".xlsx", options, keyboard, screen);
    }

    private static Combined run(
            Path folder,
            String suffix,
            String extension,
            List<String> options,
            InputStream keyboard,
            ByteArrayOutputStream err)
            throws IOException {
        Path root = folder.toAbsolutePath().getParent();
        String name = folder.getFileName().toString();
        Path table = root.resolve(name + suffix + extension);
        Files.deleteIfExists(table);
        Files.deleteIfExists(root.resolve(name + ".answers.odcs.yaml")); // each call is a first one
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false);
        ToolContext context = new ToolContext(
                root, root, root, "", terminal.out(), terminal.err(), Clock.systemUTC(), !options.contains("--yes"));
        int code = VerbLine.literal(new CombineCommand(context, terminal, keyboard))
                .setErr(new PrintWriter(err, true, StandardCharsets.UTF_8))
                .setExecutionExceptionHandler((failure, command, parsed) -> terminal.report(failure))
                .execute(Stream.concat(Stream.of(name, "--json", "--out", name + suffix + extension), options.stream())
                        .toArray(String[]::new));
        String errors = err.toString(StandardCharsets.UTF_8);
        if (code != 0 && code != 3) {
            return new Combined(code, MissingNode.getInstance(), "", errors);
        }
        Files.write(root.resolve(name + suffix + ".json"), out.toByteArray());
        return new Combined(
                code,
                new ObjectMapper().readTree(out.toByteArray()),
                extension.equals(".csv") && Files.exists(table) ? Files.readString(table) : "",
                errors);
    }

    boolean hasResult() {
        return !json.isMissingNode();
    }

    String failure() {
        return "exit code " + exitCode + ": " + errors;
    }
}
