package io.landfall.drafting.draft;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.json.Json;
import io.landfall.contract.text.UntrustedText;
import io.landfall.drafting.column.DraftTotals;
import io.landfall.drafting.sample.DraftCompanion;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.sample.FoundTable;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.ColumnDraft.Values;
import io.landfall.reading.layout.TitleUnit;
import io.landfall.reading.row.HeaderKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a drafted contract as a document for people. */
final class DraftWriter {

    /** A workbook of so many rows has several megabytes, and the outbox is often a cloud folder. */
    private static final int MAX_COPIED_ROWS = 100_000;

    private static final int MAX_COPIED_CELLS = 2_000_000;

    private static final int LONGEST_REMARK = 100;
    private static final int MAX_UNTYPED = 1_000;
    private static final Pattern PLAIN = Pattern.compile("\\p{L}[\\p{L}\\p{N} _./%²³°·-]*");
    private static final Pattern RESERVED = Pattern.compile("(?i)true|false|null|yes|no|on|off|y|n");

    private final FileKind kind;
    private final CsvDialect dialect;
    private final List<FileKind> kinds;
    private final FoundTable table;
    private final Optional<TitleUnit> titleUnit;
    private final Set<String> open;
    private final List<DraftCompanion> companions;
    private final Optional<DraftRecording> recording;
    private final StringBuilder yaml = new StringBuilder();

    DraftWriter(
            List<FileKind> kinds,
            FoundTable table,
            Optional<TitleUnit> titleUnit,
            CsvDialect dialect,
            Set<String> open,
            List<DraftCompanion> companions,
            Optional<DraftRecording> recording) {
        this.recording = recording;
        this.kind = kinds.get(0);
        this.kinds = kinds;
        this.table = table;
        this.titleUnit = titleUnit;
        this.dialect = dialect;
        this.open = open;
        this.companions = companions;
    }

    /**
     * The whole document.
     *
     * @param folder gives the title; if it is empty, the first file does
     * @param leftOut numbers of the fields that have neither a name nor a value
     * @param month the column by whose months workbooks are written; without it each file has one
     */
    String write(
            String dataset, String folder, List<ColumnDraft> columns, List<Integer> leftOut, Optional<String> month) {
        yaml.setLength(0);
        // A file that is named by its date says nothing of its dataset, nor does the number of one among others.
        String source = kind.stem().matches(".*\\p{L}{2}.*") ? kind.stem().replaceFirst("[-_ .\\d]+$", "") : dataset;
        String title = (folder.isEmpty() ? source.replace('-', ' ') : folder)
                .replace('_', ' ')
                .strip();
        line("# Drafted from " + UntrustedText.line(kind.stem() + "." + kind.extension(), LONGEST_REMARK)
                + (kinds.size() == 1
                        ? ". Remarks show what this file contains; they are not rules."
                        : " and " + (kinds.size() - 1)
                                + " more. Remarks show what was read of them; they are not rules."));
        line("# docs/reference/contract-keys.md explains every key.");
        line("apiVersion: v3.1.0");
        line("kind: DataContract");
        line("id: " + text(dataset));
        line("name: " + text(title.isEmpty() ? dataset : HeaderKey.tidy(capital(title))));
        line("version: 1.0.0");
        line("status: active");
        line("");
        line("schema:");
        line("  - name: rows");
        line("    properties:");
        List<ColumnDraft> groups = columns.stream()
                .filter(column -> column.values() == Values.GROUP)
                .toList();
        boolean isRussian = DraftTotals.isRussian(
                columns.stream().filter(column -> column.unpivot().isEmpty()).toList());
        columns.forEach(column -> column(column, groups.indexOf(column) + 1, isRussian));
        for (int field : table.format().hasSheets() ? List.<Integer>of() : leftOut) {
            line("      # Field " + field + " has neither a name nor a value, and is left out.");
        }
        List<String> properties = properties(columns);
        properties.addAll(unpivot(columns));
        properties.addAll(recording.map(DraftWriter::reportOfRuns).orElseGet(() -> report(columns)));
        properties.add("  - property: landfall.publish");
        // A workbook of a run's rows is far larger than its recording, and the page gives one on request.
        properties.add("    value: {" + (recording.isPresent() ? "" : "files: [xlsx], ")
                + month.map(name -> "month: " + text(name) + ", ").orElse("") + "headers: titles, widen: true}");
        if (recording.isEmpty()) {
            properties.add("  - property: " + ContractKeys.OUTBOX_LIMIT.property()
                    + "  # a file with more rows is not copied to the outbox");
            properties.add("    value: " + Math.min(MAX_COPIED_ROWS, MAX_COPIED_CELLS / Math.max(1, columns.size())));
        }
        if (!properties.isEmpty()) {
            line("");
            line("customProperties:");
            properties.forEach(this::line);
        }
        return yaml.toString();
    }

    private static List<String> unpivot(List<ColumnDraft> columns) {
        String keys = columns.stream()
                .filter(column -> !column.unpivot().isEmpty())
                .map(column -> column.unpivot() + ": " + text(column.name()))
                .collect(Collectors.joining(", "));
        return keys.isEmpty() ? List.of() : List.of("  - property: landfall.unpivot", "    value: {" + keys + "}");
    }

    private static List<String> reportOfRuns(DraftRecording recording) {
        String roles = recording.roles().entrySet().stream()
                .map(role -> role.getKey() + ": " + text(role.getValue()))
                .collect(Collectors.joining(", "));
        String plots = String.join(",", recording.plots());
        return List.of(
                "  - property: landfall.report",
                "    value: {form: " + Recording.FORM + (roles.isEmpty() ? "" : ", columns: {" + roles + "}")
                        + (DraftTotals.isRussian(recording.columns()) ? ", language: ru" : "")
                        + ", period: " + Recording.OVERVIEW_FORM + ", outbox: fileName"
                        + (plots.isEmpty() ? "" : ", options: {plots: " + quoted(plots) + "}") + "}",
                "  - property: landfall.unusual  # runs differ by design",
                "    value: ignore");
    }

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
        return List.of(
                "  - property: landfall.report",
                "    value: {form: " + ReportBinding.TABLE_FORM
                        + time.map(column -> ", columns: {time: " + text(column.name()) + "}")
                                .orElse("")
                        + (DraftTotals.isRussian(columns) ? ", language: ru" : "")
                        + ", onChange: true, outbox: fileName}",
                "  - property: landfall.overview    # amounts and quantities are added up; prices, rates and readings are not",
                "    value: {sums: "
                        + DraftTotals.sums(columns).stream()
                                .map(DraftWriter::text)
                                .toList()
                        + DraftTotals.category(columns)
                                .map(name -> ", category: " + text(name))
                                .orElse("") + "}");
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private void column(ColumnDraft column, int level, boolean isRussian) {
        line("      - name: " + text(column.name()));
        if (isRussian && !column.unpivot().isEmpty()) {
            line("        businessName: " + (column.unpivot().equals("period") ? "Период" : "Значение"));
        }
        if (!column.header().isEmpty() && !column.header().equals(column.name())) {
            line("        physicalName: " + text(column.header()));
        }
        String remark = column.remark().isEmpty()
                ? ""
                : "  # " + HeaderKey.tidy(UntrustedText.line(column.remark(), LONGEST_REMARK));
        line("        logicalType: " + column.type().logicalType() + remark);
        if (!column.type().physicalType().isEmpty()) {
            line("        physicalType: " + column.type().physicalType());
        }
        if (column.values() == Values.KEY) {
            line(
                    "        # A likely key, unless it only numbers the lines. The next line makes it unique across files.");
            line("        # primaryKey: true");
        }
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
        if (!column.aliases().isEmpty()) {
            properties.add("{property: landfall.aliases, value: " + list(column.aliases()) + "}");
        }
        if (!column.nullWords().isEmpty()) {
            properties.add("{property: landfall.nullWords, value: " + list(column.nullWords()) + "}");
        }
        if (level > 0) {
            properties.add("{property: " + ReadingRules.FROM_GROUP + ", value: " + level + "}");
        }
        if (column.values() == Values.SHEET) {
            properties.add("{property: landfall.fromSheet, value: true}");
        }
        if (column.values() == Values.PERCENTS || column.values() == Values.FRACTIONS) {
            properties.add("{property: landfall.percent, value: "
                    + (column.values() == Values.PERCENTS ? "points}" : "fraction}"));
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

    private List<String> properties(List<ColumnDraft> columns) {
        List<String> properties = new ArrayList<>();
        properties.add("  - property: landfall.reading");
        properties.add("    value: ask");
        properties.add("  - property: landfall.series  # additions, overlapping, cumulative or snapshots");
        properties.add("    value: additions");
        properties.add("  - property: " + ReadingRules.ODD_VALUES
                + "  # in a column that is no date, key or total; or reject");
        properties.add("    value: empty");
        List<String> topics = Stream.concat(
                        open.stream(),
                        columns.stream()
                                .filter(column -> column.values() == Values.NONE
                                        && column.type().logicalType().equals("string"))
                                .limit(MAX_UNTYPED)
                                .map(column -> quoted(OpenTypes.topic(column.name()))))
                .toList();
        if (!topics.isEmpty()) {
            properties.add(
                    "  - property: landfall.open  # only assumed here; a file that does not show these itself waits for an answer");
            properties.add("    value: " + topics);
        }
        properties.add("  - property: landfall.filePattern");
        properties.add("    value: " + list(patterns()));
        properties.addAll(companions());
        titleUnit.ifPresent(unit -> {
            properties.add(
                    "  - property: " + ReadingRules.TITLE_UNIT + "  # a file whose title names another unit waits");
            properties.add("    value: " + quoted(unit.text()));
        });
        if (table.format() != FileFormat.CSV) {
            properties.add("  - property: landfall.format");
            properties.add("    value: "
                    + table.format().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        if (!table.place().isEmpty()) {
            properties.add("  - property: landfall.rows");
            properties.add("    value: " + quoted(table.place() + "[*]"));
        }
        List<String> csv = dialect();
        if (!csv.isEmpty()) {
            properties.add("  - property: landfall.csv");
            properties.add("    value:");
            csv.forEach(option -> properties.add("      " + option));
        }
        return properties;
    }

    private List<String> patterns() {
        return FileKind.patterns(kinds, table.format());
    }

    /** A pattern that takes every file would take the companions too. */
    private List<String> companions() {
        if (companions.isEmpty() || patterns().contains("**")) {
            return List.of();
        }
        List<String> lines =
                new ArrayList<>(List.of("  - property: landfall.companions", "    value:", "      files:"));
        for (DraftCompanion companion : companions) {
            lines.add("        - name: " + companion.name());
            lines.add("          suffix: " + companion.suffix());
            if (!companion.keys().isEmpty()) {
                lines.add("          parameters:");
                companion.keys().forEach(key -> lines.add("            - {key: " + text(key) + "}"));
            }
        }
        return Collections.unmodifiableList(lines);
    }

    private static String list(List<String> texts) {
        return texts.stream().map(DraftWriter::quoted).toList().toString();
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
        if (dialect.escape() != CsvDialect.NONE) {
            options.add("escape: " + quoted(dialect.escape()));
        }
        if (table.format() == FileFormat.CSV
                && (dialect.quote() != usual.quote()
                        || dialect.delimiter() == dialect.decimalSeparator()
                        || dialect.delimiter() == dialect.thousandsSeparator())) {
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
        if (!dialect.numberSymbols().isEmpty()) {
            options.add("numberSymbols: " + list(dialect.numberSymbols()));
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
        return Json.text(value.toString());
    }
}
