package io.landfall.report;

import io.landfall.contract.json.Json;
import io.landfall.report.outbox.DocumentNames;
import io.landfall.report.outbox.ReportRecord;
import io.landfall.report.query.source.Provenance;
import io.landfall.report.query.source.Provenance.Input;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./landfall report diff}. */
@Command(
        name = "diff",
        mixinStandardHelpOptions = true,
        description = {
            "Lists what differs between two reports: the files that they were made from, and the cells of their workbooks.",
            "The exit code is 1 if anything differs."
        })
final class DiffReports implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "before", description = "A document of the first report.")
    private Path before = Path.of("");

    @Parameters(index = "1", paramLabel = "after", description = "A document of the second report.")
    private Path after = Path.of("");

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        CommandLine line = Objects.requireNonNull(spec, "picocli sets it").commandLine();
        for (Path document : List.of(before, after)) {
            for (String kind : List.of("json", "xlsx")) {
                if (!Files.isRegularFile(beside(document, kind))) {
                    line.getErr().println(beside(document, kind) + " is missing; name documents in the outbox");
                    return 2;
                }
            }
        }
        List<String> lines = differences(before, after);
        lines.forEach(line.getOut()::println);
        line.getOut().println(lines.isEmpty() ? "The reports are the same." : lines.size() + " differences");
        line.getOut().flush();
        return lines.isEmpty() ? 0 : 1;
    }

    static List<String> differences(Path before, Path after) throws IOException {
        List<String> lines = new ArrayList<>(origins(made(before), made(after)));
        Map<String, String> old = cells(beside(before, "xlsx"));
        Map<String, String> now = cells(beside(after, "xlsx"));
        Stream.concat(old.keySet().stream(), now.keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new))
                .forEach(place -> {
                    String was = old.getOrDefault(place, "");
                    String is = now.getOrDefault(place, "");
                    if (!was.equals(is)) {
                        lines.add(place + ": " + (was.isEmpty() ? "–" : was) + " → " + (is.isEmpty() ? "–" : is));
                    }
                });
        return lines;
    }

    private static Provenance made(Path document) throws IOException {
        return Json.read(Files.readAllBytes(beside(document, "json")), ReportRecord.class)
                .madeFrom()
                .orElse(new Provenance("", "", "", "", 1, List.of(), Optional.empty()));
    }

    private static List<String> origins(Provenance before, Provenance after) {
        List<String> lines = new ArrayList<>();
        if (!(before.form() + before.formVersion()).equals(after.form() + after.formVersion())) {
            lines.add("form " + before.form() + " " + before.formVersion() + " → " + after.form() + " "
                    + after.formVersion());
        }
        if (!before.contractSha256().equals(after.contractSha256())) {
            lines.add("contract " + before.contractVersion() + " → " + after.contractVersion());
        }
        Map<String, Input> old = byName(before);
        Map<String, Input> now = byName(after);
        now.forEach((name, file) -> {
            Input was = old.get(name);
            if (was == null) {
                lines.add("file " + name + " is new");
            } else if (!was.equals(file)) {
                lines.add("file " + name + " has changed: " + was.key() + " → " + file.key());
            }
        });
        old.keySet().stream()
                .filter(name -> !now.containsKey(name))
                .forEach(name -> lines.add("file " + name + " is gone"));
        return lines;
    }

    private static Map<String, Input> byName(Provenance made) {
        return made.files().stream()
                .collect(Collectors.toMap(Input::name, Function.identity(), (one, other) -> other, TreeMap::new));
    }

    private static Map<String, String> cells(Path workbook) throws IOException {
        Map<String, String> cells = new TreeMap<>();
        DataFormatter formatter = new DataFormatter();
        formatter.setUseCachedValuesForFormulaCells(true);
        try (InputStream stream = Files.newInputStream(workbook);
                XSSFWorkbook read = new XSSFWorkbook(stream)) {
            for (Sheet sheet : read) {
                if (read.isSheetHidden(read.getSheetIndex(sheet))
                        && sheet.getSheetName().matches("Rows_\\d+")) {
                    continue; // it repeats visible cells for the formulas of a form
                }
                for (Row row : sheet) {
                    for (Cell cell : row) {
                        cells.put(
                                "%s!%s".formatted(sheet.getSheetName(), new CellReference(cell).formatAsString(false)),
                                formatter.formatCellValue(cell));
                    }
                }
            }
        }
        return cells;
    }

    /** The document of another kind of the same report. */
    private static Path beside(Path document, String kind) throws IOException {
        String name = String.valueOf(document.getFileName()).replaceFirst("\\.[a-z]+$", "");
        DocumentNames names = new DocumentNames(document.resolveSibling(""));
        return document.resolveSibling((kind.equals("json") ? names.recordOf(name) : name) + "." + kind);
    }
}
