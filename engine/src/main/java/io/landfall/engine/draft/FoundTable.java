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
import io.landfall.engine.layout.GuessedSheets;
import io.landfall.engine.layout.SheetHead;
import io.landfall.engine.layout.TableFinder;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.header.TextHead;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.HeaderKey;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.record.Grid;
import io.landfall.format.record.RecordGrid;
import io.landfall.format.sheet.Sheet;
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
 * @param ownNames the names without those of their groups; empty texts where these are not unique
 * @param units for each field what the row of units says
 * @param rows those of data
 * @param positions for each field of a sheet the number of its column, from 1; otherwise empty
 */
record FoundTable(
        FileFormat format,
        String place,
        CsvDialect dialect,
        List<String> names,
        List<String> ownNames,
        List<String> units,
        Grid rows,
        List<Integer> positions) {
    private static final int MAX_SKIPPED = 1_000;

    private static final Pattern DECLARABLE =
            Pattern.compile("[^\\[\\].*]{1,100}(\\.[^\\[\\].*]{1,100}){0,9}(\\.\\*)?|\\*");

    /** The table of a sheet. */
    static FoundTable of(FileFormat format, Sheet sheet, Decisions decisions) throws IOException {
        SheetHead head = GuessedSheets.head(sheet, decisions);
        return framed(
                format,
                CsvDialect.DEFAULT,
                head.frame(),
                head.body(),
                head.columns().stream().map(column -> column + 1).toList());
    }

    /** The table of an entry that is no workbook. */
    static FoundTable of(Container container, int entry, FileKind name, String charset, Decisions decisions)
            throws IOException {
        FileFormat format = Formats.recognise(container, entry);
        FileFormat named = name.extension().matches("(?i)jsonl|ndjson") ? FileFormat.JSON_LINES : FileFormat.CSV;
        Optional<RecordSource> records =
                RecordSource.find(container, entry, format, texts(named, List.of()), decisions);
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
                head.text().grid(head.frame().bodyLine()),
                List.of());
    }

    private static FoundTable framed(
            FileFormat format, CsvDialect dialect, Frame frame, Grid body, List<Integer> positions) throws IOException {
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
                frame.ownNames(),
                IntStream.range(0, frame.names().size()).mapToObj(frame::unit).toList(),
                TableFinder.rows(body, frame),
                positions);
    }

    private static FoundTable records(Container container, int entry, RecordSource source) {
        Syntax syntax = source.syntax();
        List<String> names = source.names().stream()
                .filter(name -> !HeaderKey.tidy(name).isEmpty())
                .toList();
        DatasetContract cells = texts(source.format(), names);
        Table table = new Table(entry, syntax, Lines.NONE, Fields.of(new int[0]), Map.of(), Optional.empty(), false);
        return new FoundTable(
                source.format(),
                syntax.kind() == Syntax.Kind.RECORDS
                                && DECLARABLE.matcher(syntax.place()).matches()
                        ? syntax.place()
                        : "",
                CsvDialect.DEFAULT,
                names,
                names,
                Collections.nCopies(names.size(), ""),
                new RecordGrid(() -> Formats.open(cells, container, source.format(), table)),
                List.of());
    }

    /** A contract that reads fields as texts. */
    private static DatasetContract texts(FileFormat format, List<String> names) {
        ColumnType text = new ColumnType.Text();
        List<Column> columns = IntStream.range(0, names.size())
                .mapToObj(i -> Column.of("c" + i, names.get(i), text))
                .toList();
        return new DatasetContract(
                "draft",
                "",
                "",
                "",
                ArrivalRules.of("**"),
                format,
                Optional.empty(),
                CsvDialect.DEFAULT,
                columns,
                FileRules.NONE,
                List.of(),
                Optional.empty());
    }

    /** Whether its fields have places, and not only names. */
    boolean isGrid() {
        return format == FileFormat.CSV || format.hasSheets();
    }
}
