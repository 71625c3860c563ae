package io.landfall.job.correction;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.FormulaEscape;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.correction.RejectTable;
import io.landfall.rows.inspection.LocalInspection;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the table of rejected rows when it comes back. Spreadsheets may have changed charset and delimiter. */
final class CorrectedTable {
    private static final int BEGINNING = 100;
    private static final Pattern DELIMITER = Pattern.compile("\"?" + RejectTable.FILE + "\"?([,;\\t|])");
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,8}");

    private final DatasetContract dataset;

    CorrectedTable(DatasetContract dataset) {
        this.dataset = dataset;
    }

    /**
     * A corrected row.
     *
     * @param generation the generation of the file that the table was made from
     * @param texts by the names of those columns that the table still has
     * @param isCsv whether the table is CSV, in which formulas have a leading apostrophe
     */
    record Row(int generation, long row, Map<String, String> texts, boolean isCsv) {
        /** The text that a column has after the correction. */
        String text(String column, String previous) {
            String cell = texts.getOrDefault(column, previous);
            if (isCsv) {
                return FormulaEscape.unescape(cell, previous);
            }
            // Spreadsheets may save the line breaks of cells that no one touched as LF.
            return cell.equals(previous.replace("\r\n", "\n").replace('\r', '\n')) ? previous : cell;
        }
    }

    /** The rows by the names of their files. */
    Map<String, List<Row>> read(String name, byte[] content, Instant arrivedAt) throws IOException {
        DatasetContract table = contract(name, content);
        BytesOriginal original = new BytesOriginal(content);
        LandedFile file = LocalInspection.inspect(table, name, original, arrivedAt, Map.of());
        List<String> missing = missingInWorkbook(table, file, original);
        Validation validation = Validation.withoutAudit();
        Map<String, List<Row>> rows = new LinkedHashMap<>();
        List<Message> problems = new ArrayList<>();
        LocalRows.read(file, table, original, Corrections.NONE, batch -> {
            boolean[] present = batch.context().present();
            TypedBatch typed = validation.validate(batch);
            typed.rejected().forEach(row -> problems.add(new RejectedLine(row.line(), row.coded()).withPlace()));
            for (int n = 0; n < typed.selected(); n++) {
                int row = typed.selectedRow(n);
                String generation = text(typed, 1, row);
                String number = text(typed, 2, row);
                if (!NUMBER.matcher(generation).matches()
                        || !NUMBER.matcher(number).matches()) {
                    problems.add(Message.of("correction.numbers-changed").with("line", batch.line(row)));
                    continue;
                }
                Map<String, String> texts = new HashMap<>();
                for (int column = 3; column < table.columns().size(); column++) {
                    if (present[column]
                            && !missing.contains(table.columns().get(column).source())) {
                        texts.put(table.columns().get(column).title(), text(typed, column, row));
                    }
                }
                rows.computeIfAbsent(RejectTable.unescapeFileName(text(typed, 0, row)), any -> new ArrayList<>())
                        .add(new Row(
                                Integer.parseInt(generation),
                                Long.parseLong(number),
                                texts,
                                table.format() == FileFormat.CSV));
            }
        });
        if (!problems.isEmpty()) {
            throw new UnreadableFileException(
                    "correction",
                    problems.size() == 1
                            ? Message.of("correction.bad-line").with("problem", problems.get(0))
                            : Message.of("correction.bad-lines")
                                    .with("problem", problems.get(0))
                                    .with("more", problems.size() - 1));
        }
        return rows;
    }

    /** A workbook is read as if it had all columns, but those that it lacks must not become empty. */
    private static List<String> missingInWorkbook(DatasetContract table, LandedFile file, BytesOriginal original)
            throws IOException {
        if (table.format() == FileFormat.CSV) {
            return List.of();
        }
        try (Container container = Container.open(original, ContentLimits.DEFAULT);
                RecordReader sheet =
                        Formats.open(table, container, file.entries().get(0).number())) {
            return sheet.missing();
        }
    }

    private static String text(TypedBatch batch, int column, int row) {
        ColumnVector.Texts texts = (ColumnVector.Texts) batch.column(column);
        return texts.isMissing(row)
                ? ""
                : new String(texts.bytes(), texts.start(row), texts.length(row), StandardCharsets.UTF_8);
    }

    private DatasetContract contract(String name, byte[] content) {
        String beginning = new String(content, 0, Math.min(BEGINNING, content.length), StandardCharsets.ISO_8859_1);
        Matcher delimiter = DELIMITER.matcher(beginning);
        char sign = delimiter.find() ? delimiter.group(1).charAt(0) : ',';
        List<Column> columns = new ArrayList<>();
        List.of(RejectTable.FILE, RejectTable.GENERATION, RejectTable.ROW)
                .forEach(each -> columns.add(column(each, each, true)));
        for (Column each : dataset.columns()) {
            RejectTable.ownHeader(dataset, each).ifPresent(header -> columns.add(column(header, each.name(), false)));
            columns.add(column(each.name(), each.name(), false));
        }
        return new DatasetContract(
                dataset.dataset(),
                "",
                "",
                "",
                ArrivalRules.of(""),
                CorrectionName.isWorkbook(name) ? FileFormat.XLSX : FileFormat.CSV,
                Optional.empty(),
                CsvDialect.of(CsvDialect.FIND_CHARSET, sign, '"', 0, '.', List.of()),
                columns,
                FileRules.NONE,
                List.of(),
                Optional.empty());
    }

    /** A column with a header; its title is the name of the dataset's column that it stands for. */
    private static Column column(String name, String title, boolean required) {
        return new Column(
                name,
                name,
                new ColumnType.Text(),
                required,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                title);
    }
}
