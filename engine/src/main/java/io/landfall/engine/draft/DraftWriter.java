package io.landfall.engine.draft;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.json.Json;
import io.landfall.contract.text.UntrustedText;
import io.landfall.engine.draft.ColumnDraft.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes a drafted contract as a document for people. */
final class DraftWriter {
    /** Names of a column with the phases of a recording, in English and Russian. */
    private static final Set<String> PHASES = Set.of("phase", "faza", "rezhim");

    private static final int LONGEST_REMARK = 100;
    private static final Pattern PLAIN = Pattern.compile("\\p{L}[\\p{L}\\p{N} _./%²³°·-]*");
    private static final Pattern RESERVED = Pattern.compile("(?i)true|false|null|yes|no|on|off|y|n");
    private static final Map<FileFormat, String> EXTENSIONS = Map.of(
            FileFormat.CSV, "csv",
            FileFormat.JSON_LINES, "jsonl",
            FileFormat.JSON_ARRAY, "json",
            FileFormat.PARQUET, "parquet",
            FileFormat.AVRO, "avro",
            FileFormat.XLSX, "xlsx");

    private final FileKind kind;
    private final CsvDialect dialect;
    private final List<String> nullWords;
    private final StringBuilder yaml = new StringBuilder();

    DraftWriter(FileKind kind, CsvDialect dialect, List<String> nullWords) {
        this.kind = kind;
        this.dialect = dialect;
        this.nullWords = List.copyOf(nullWords);
    }

    /**
     * The whole document.
     *
     * @param leftOut numbers of the fields that have neither a name nor a value
     */
    String write(String dataset, List<ColumnDraft> columns, List<Integer> leftOut) {
        // A file that is named by its date says nothing of its dataset, nor does the number of one among others.
        String source = kind.stem().matches(".*\\p{L}{2}.*") ? kind.stem().replaceFirst("[-_ .\\d]+$", "") : dataset;
        String title = source.replace('_', ' ').replace('-', ' ').strip();
        line("# Drafted from " + UntrustedText.line(kind.stem() + "." + kind.extension(), LONGEST_REMARK)
                + ". Remarks show what this file contains; they are not rules.");
        line("# docs/contracts.md explains every key.");
        line("apiVersion: v3.1.0");
        line("kind: DataContract");
        line("id: " + dataset);
        line("name: " + text(title.isEmpty() ? dataset : capital(title)));
        line("version: 1.0.0");
        line("status: active");
        line("");
        line("schema:");
        line("  - name: rows");
        line("    properties:");
        columns.forEach(this::column);
        for (int field : leftOut) {
            line("      # Field " + field + " has neither a name nor a value, and is left out.");
        }
        List<String> properties = properties();
        properties.addAll(report(columns));
        properties.add("  - property: landfall.publish");
        properties.add("    value: {files: [xlsx]}");
        if (!properties.isEmpty()) {
            line("");
            line("customProperties:");
            properties.forEach(this::line);
        }
        return yaml.toString();
    }

    /** Numbers at moments of their own are a recording, which is drawn over time. All other numbers have totals. */
    private static List<String> report(List<ColumnDraft> columns) {
        boolean hasNumbers = columns.stream()
                .anyMatch(column ->
                        Set.of("number", "integer").contains(column.type().logicalType()));
        if (!hasNumbers) {
            return List.of();
        }
        Optional<ColumnDraft> time = columns.stream()
                .filter(column ->
                        Set.of("date", "timestamp").contains(column.type().logicalType()))
                .max(Comparator.comparing(ColumnDraft::required));
        Optional<ColumnDraft> category = columns.stream()
                .filter(column -> column.values() == Values.CHOICES)
                .findFirst();
        Optional<ColumnDraft> phase = columns.stream()
                .filter(column -> column.type().logicalType().equals("string") && PHASES.contains(column.name()))
                .findFirst();
        boolean isRecording = (category.isEmpty() || phase.isPresent())
                && time.filter(column ->
                                column.type().logicalType().equals("timestamp") && column.values() == Values.UNIQUE)
                        .isPresent();
        List<String> named = new ArrayList<>();
        time.ifPresent(column -> named.add("time: " + column.name()));
        if (isRecording) {
            phase.ifPresent(column -> named.add("phase: " + column.name()));
        } else {
            category.ifPresent(column -> named.add("category: " + column.name()));
        }
        return List.of(
                "  - property: landfall.report",
                "    value: {form: " + (isRecording ? "recording-summary" : "table-summary")
                        + (named.isEmpty() ? "" : ", columns: {" + String.join(", ", named) + "}") + "}");
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private void column(ColumnDraft column) {
        line("      - name: " + column.name());
        if (!column.header().isEmpty() && !column.header().equals(column.name())) {
            line("        physicalName: " + text(column.header()));
        }
        String remark = column.remark().isEmpty() ? "" : "  # " + UntrustedText.line(column.remark(), LONGEST_REMARK);
        line("        logicalType: " + column.type().logicalType() + remark);
        if (column.required()) {
            line("        required: true");
        }
        if (!column.type().format().isEmpty()) {
            line("        logicalTypeOptions: {format: " + quoted(column.type().format()) + "}");
        }
        List<String> properties = new ArrayList<>();
        if (column.position() > 0) {
            properties.add("{property: landfall.position, value: " + column.position() + "}");
        }
        if (!column.unit().isEmpty()) {
            properties.add("{property: landfall.unit, value: " + text(column.unit()) + "}");
        }
        if (!column.type().language().isEmpty()) {
            properties.add(
                    "{property: landfall.language, value: " + column.type().language() + "}");
        }
        if (!properties.isEmpty()) {
            line("        customProperties: [" + String.join(", ", properties) + "]");
        }
    }

    private List<String> properties() {
        List<String> properties = new ArrayList<>();
        if (kind.nested() || !kind.extension().equals(EXTENSIONS.get(kind.format()))) {
            String anywhere = kind.nested() ? "**." : "*.";
            String pattern = kind.extension().isEmpty() ? "**" : anywhere + kind.extension();
            properties.add("  - property: landfall.filePattern");
            properties.add("    value: [" + quoted(pattern)
                    + (kind.packing().isEmpty() ? "" : ", " + quoted(pattern + kind.packing())) + "]");
        }
        if (kind.format() != FileFormat.CSV) {
            properties.add("  - property: landfall.format");
            properties.add("    value: "
                    + kind.format().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        if (!kind.rows().isEmpty()) {
            properties.add("  - property: landfall.rows");
            properties.add("    value: " + quoted(kind.rows() + "[*]"));
        }
        List<String> csv = dialect();
        if (!csv.isEmpty()) {
            properties.add("  - property: landfall.csv");
            properties.add("    value:");
            csv.forEach(option -> properties.add("      " + option));
        }
        return properties;
    }

    /** The options that differ from the defaults. */
    private List<String> dialect() {
        List<String> options = new ArrayList<>();
        CsvDialect usual = CsvDialect.DEFAULT;
        if (!dialect.charset().equals(usual.charset())) {
            options.add("charset: " + dialect.charset());
        }
        if (dialect.delimiter() != usual.delimiter()) {
            options.add("delimiter: " + quoted(dialect.delimiter()));
        }
        if (dialect.delimiter() == dialect.decimalSeparator() || dialect.delimiter() == dialect.thousandsSeparator()) {
            options.add("quote: " + quoted(dialect.quote())); // must be declared then
        }
        if (!dialect.header().present()) {
            options.add("header: false");
        }
        if (dialect.header().skipLines() > 0) {
            options.add("skipLines: " + dialect.header().skipLines());
        }
        if (dialect.header().unitsLine()) {
            options.add("unitsLine: true");
        }
        if (dialect.decimalSeparator() != usual.decimalSeparator()) {
            options.add("decimalSeparator: " + quoted(dialect.decimalSeparator()));
        }
        if (dialect.thousandsSeparator() != CsvDialect.NONE) {
            options.add("thousandsSeparator: " + quoted(dialect.thousandsSeparator()));
        }
        dialect.trailer()
                .ifPresent(trailer -> options.add("trailer: {prefix: " + quoted(trailer.prefix())
                        + "}  # the last line has totals; a file without it is not whole"));
        if (!nullWords.isEmpty()) {
            options.add(
                    "nullWords: " + nullWords.stream().map(DraftWriter::quoted).toList());
        }
        return options;
    }

    private void line(String text) {
        yaml.append(text).append('\n');
    }

    private static String text(String value) {
        boolean plain =
                PLAIN.matcher(value).matches() && !RESERVED.matcher(value).matches() && !value.endsWith(" ");
        return plain ? value : quoted(value);
    }

    /** As a string of JSON, which YAML reads as well. */
    private static String quoted(Object value) {
        return new String(Json.bytes(value.toString()), StandardCharsets.UTF_8);
    }
}
