package io.landfall.engine.draft;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.engine.inspection.RecordSource;
import io.landfall.engine.layout.Decisions;
import io.landfall.engine.layout.Frame;
import io.landfall.engine.layout.HeaderKey;
import io.landfall.engine.layout.TableFinder;
import io.landfall.engine.layout.TextHead;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.record.Grid;
import io.landfall.format.record.RecordGrid;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The table of a file for which there is no contract yet.
 *
 * @param place what {@code landfall.rows} declares; empty if nothing
 * @param dialect without the notation of values
 * @param units for each field what the row of units says
 * @param rows those of data
 */
record FoundTable(
        FileFormat format, String place, CsvDialect dialect, List<String> names, List<String> units, Grid rows) {
    private static final int MAX_SKIPPED = 1_000;
    private static final int SHEET_COLUMNS = 200;
    private static final int SHEET_ROWS = 1_000;
    private static final Pattern DECLARABLE =
            Pattern.compile("[^\\[\\].*]{1,100}(\\.[^\\[\\].*]{1,100}){0,9}(\\.\\*)?|\\*");

    static FoundTable of(Container container, int entry, FileKind name, String charset, Decisions decisions)
            throws IOException {
        FileFormat format =
                name.extension().equalsIgnoreCase(FileFormat.XLSX.ending()) && container.kind() != Container.Kind.PLAIN
                        ? FileFormat.XLSX
                        : Formats.recognise(container, entry);
        if (format == FileFormat.XLSX) {
            return sheet(container, entry, decisions);
        }
        FileFormat named = name.extension().matches("(?i)jsonl|ndjson") ? FileFormat.JSON_LINES : FileFormat.CSV;
        Optional<RecordSource> records = RecordSource.find(
                container, entry, format, texts(named, CsvDialect.DEFAULT, List.of(), false), decisions);
        if (records.isPresent()) {
            return records(container, entry, records.get());
        }
        TextHead head = TextHead.guess(() -> container.open(entry), charset, decisions);
        Syntax syntax = head.text().syntax();
        CsvDialect dialect = CsvDialect.DEFAULT.in(head.text().charset());
        return framed(
                format,
                syntax.delimiter() == '\t' || syntax.delimiter() > ' '
                        ? dialect.withSigns(syntax.delimiter(), syntax.quote(), syntax.escape())
                        : dialect.withSigns('\t', '"', CsvDialect.NONE),
                head.frame(),
                head.text().grid(head.frame().bodyLine()));
    }

    private static FoundTable framed(FileFormat format, CsvDialect dialect, Frame frame, Grid body) throws IOException {
        HeaderLayout header = new HeaderLayout(
                !frame.header().isEmpty(),
                (int) Math.min(frame.firstLine() - 1, MAX_SKIPPED),
                !frame.units().isEmpty(),
                List.of());
        return new FoundTable(
                format,
                "",
                dialect.around(header, Optional.empty()),
                frame.names(),
                IntStream.range(0, frame.names().size()).mapToObj(frame::unit).toList(),
                TableFinder.rows(body, frame));
    }

    /** A sheet is read as declared, so its header is one row with the very texts of its cells. */
    private static FoundTable sheet(Container container, int entry, Decisions decisions) throws IOException {
        DatasetContract cells = texts(
                FileFormat.XLSX,
                CsvDialect.DEFAULT.around(new HeaderLayout(false, 0, false, List.of()), Optional.empty()),
                IntStream.range(0, SHEET_COLUMNS).mapToObj(String::valueOf).toList(),
                true);
        Grid wide = new RecordGrid(() -> Formats.open(cells, container, entry));
        int width = wide.first(SHEET_ROWS, Integer.MAX_VALUE).stream()
                .mapToInt(Row::extent)
                .max()
                .orElse(0);
        Grid grid = taker ->
                wide.read(row -> taker.take(new Row(row.line(), row.cells().subList(0, width))));
        Frame found = TextHead.frame(grid, decisions);
        List<Row> header = found.header()
                .subList(Math.max(0, found.header().size() - 1), found.header().size());
        List<String> names = header.isEmpty()
                ? found.names()
                : header.get(0).cells().stream().map(String::strip).toList();
        long body =
                found.below().isEmpty() ? Long.MAX_VALUE : found.below().get(0).line();
        return framed(
                FileFormat.XLSX,
                CsvDialect.DEFAULT,
                new Frame(found.titles(), header, found.units(), names, found.below()),
                taker -> grid.read(row -> row.line() < body || taker.take(row)));
    }

    private static FoundTable records(Container container, int entry, RecordSource source) {
        Syntax syntax = source.syntax();
        List<String> names = source.names().stream()
                .filter(name -> !HeaderKey.tidy(name).isEmpty())
                .toList();
        DatasetContract cells = texts(source.format(), CsvDialect.DEFAULT, names, false);
        Table table = new Table(entry, syntax, Lines.NONE, Fields.of(new int[0]), Map.of(), Optional.empty(), false);
        return new FoundTable(
                source.format(),
                syntax.kind() == Syntax.Kind.RECORDS
                                && DECLARABLE.matcher(syntax.place()).matches()
                        ? syntax.place()
                        : "",
                CsvDialect.DEFAULT,
                names,
                Collections.nCopies(names.size(), ""),
                new RecordGrid(() -> Formats.open(cells, container, source.format(), table)));
    }

    /** A contract that reads fields as texts. */
    private static DatasetContract texts(
            FileFormat format, CsvDialect dialect, List<String> names, boolean byPosition) {
        ColumnType text = new ColumnType.Text();
        List<Column> columns = IntStream.range(0, names.size())
                .mapToObj(i -> Column.of("c" + i, "", text).writtenAs(names.get(i), byPosition ? i + 1 : 0, text))
                .toList();
        return new DatasetContract(
                "draft",
                "",
                "",
                "",
                ArrivalRules.of("**"),
                format,
                Optional.empty(),
                dialect,
                columns,
                FileRules.NONE,
                List.of(),
                Optional.empty());
    }

    /** Whether its fields have places, and not only names. */
    boolean isGrid() {
        return format == FileFormat.CSV || format == FileFormat.XLSX;
    }
}
