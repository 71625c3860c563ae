package io.landfall.drafting.sample;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.record.RecordGrid;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.form.FormHead;
import io.landfall.reading.header.Delimiters;
import io.landfall.reading.header.TextHead;
import io.landfall.reading.header.TitleParameters;
import io.landfall.reading.layout.GuessedSheets;
import io.landfall.reading.layout.SheetHead;
import io.landfall.reading.layout.TableFinder;
import io.landfall.reading.layout.WrittenOnce;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import io.landfall.rows.inspection.RecordSource;
import java.io.IOException;
import java.util.ArrayList;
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
 * @param positions for each field of a sheet the number of its column, from 1; otherwise empty
 * @param sheet its name; empty outside of workbooks
 * @param titles what the lines above the header say
 * @param form present if it is a fixed form
 * @param totals its first total lines, as far as they are read
 */
public record FoundTable(
        FileFormat format,
        String place,
        CsvDialect dialect,
        List<String> names,
        List<String> ownNames,
        List<String> units,
        List<Integer> positions,
        String sheet,
        Map<String, String> titles,
        Optional<FormHead> form,
        List<Row> totals) {
    private static final int MAX_SKIPPED = 1_000;

    /** A draft keeps too few rows to compare their sum with a total below this line. */
    private static final int MAX_LINE_OF_TOTAL = 50_000;

    private static final Excerpt NO_END = new Excerpt(List.of(), List.of(), true, 0);

    private static final Pattern DECLARABLE =
            Pattern.compile("[^\\[\\].*]{1,100}(\\.[^\\[\\].*]{1,100}){0,9}(\\.\\*)?|\\*");

    /**
     * A table while its file is open.
     *
     * @param rows those of data, as far as they are read
     * @param end what is known of the others
     * @param levels of groups above its rows
     * @param quoted the fields that JSON has as strings, beside others with numbers
     * @param shortText present if the rows are those of one
     */
    record Opened(
            FoundTable table, Grid rows, Excerpt end, int levels, List<String> quoted, Optional<ShortText> shortText) {
        Opened(FoundTable table, Grid rows, Excerpt end, int levels, List<String> quoted) {
            this(table, rows, end, levels, quoted, Optional.empty());
        }
    }

    static Opened of(FileFormat format, Sheet sheet, SampleSize size, Decisions decisions) throws IOException {
        List<SheetHead> blocks = GuessedSheets.blocks(sheet, decisions);
        SheetHead head = blocks.get(0);
        FoundTable table = framed(
                format,
                CsvDialect.DEFAULT,
                head.frame(),
                head.columns().stream().map(column -> column + 1).toList(),
                sheet.name(),
                head.parameters());
        Excerpt read = size.isAll() ? NO_END : Excerpt.of(head.body(), size.bytes(), true);
        Grid body = size.isAll() ? head.body() : read.grid();
        Lines lines = TableFinder.lines(body, head.frame(), decisions.marks());
        Grid rows = TableFinder.withoutSkipped(body, lines);
        for (SheetHead block : blocks.subList(1, read.isWhole() ? blocks.size() : 1)) {
            rows = rows.followedBy(TableFinder.rows(block.body(), block.frame(), decisions.marks()));
        }
        return new Opened(
                table.withTotals(body, lines),
                FilledRows.of(rows, head.frame(), lines, decisions),
                read,
                lines.groups().size(),
                List.of());
    }

    /** The first rows of a text that begins with the {@linkplain #hasPlainHeader plain header} of another table; it needs no search. */
    Optional<Opened> againIn(Container container, SampleSize size, Decisions decisions) throws IOException {
        if (size.isAll()) {
            Optional<ShortText> text = ShortText.like(this, container, size, decisions);
            return text.isEmpty() ? Optional.empty() : Optional.of(of(text.get()));
        }
        TextEnds ends = new TextEnds(container, 0, size.bytes());
        Optional<TextHead> head = headOf(ends.head(), decisions);
        if (head.isEmpty()) {
            return Optional.empty();
        }
        TextSource text = head.get().text();
        Frame frame = head.get().frame();
        Excerpt read = ends.records(text, frame.bodyLine(), names.size());
        return Optional.of(new Opened(
                framed(format, dialect.in(text.charset()), frame, List.of(), "", Map.of()),
                read.isWhole()
                        ? TableFinder.rows(read.grid(), frame, List.of())
                        : read.grid(), // totals stand at the end
                read,
                0,
                List.of()));
    }

    /** Empty unless a text begins with its plain header. */
    Optional<TextHead> headOf(TextSource.Bytes bytes, Decisions decisions) throws IOException {
        String charset = TextHead.charset(bytes, CsvDialect.FIND_CHARSET, List.of(), decisions);
        TextSource text = new TextSource(bytes, charset, Syntax.of(dialect), CsvDialect.DEFAULT);
        List<Row> head = Delimiters.head(text.grid(1));
        if (head.isEmpty()
                || !Frame.of(head, 0, 1).names().equals(names)
                || !WrittenOnce.among(head.subList(1, head.size()), names).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new TextHead(text, Frame.of(head, 0, 1), 1, false));
    }

    private static Opened of(ShortText text) throws IOException {
        TextHead head = text.head();
        FoundTable table = framed(FileFormat.CSV, head)
                .withTotals(head.text().grid(head.frame().bodyLine()), text.lines());
        return new Opened(table, text.rows(), NO_END, 0, List.of(), Optional.of(text));
    }

    /** Whether it is a text whose first line, and nothing else, is its header. */
    boolean hasPlainHeader() {
        HeaderLayout header = dialect.header();
        return format == FileFormat.CSV
                && header.present()
                && header.skipLines() == 0
                && !header.unitsLine()
                && names.size() > 1
                && names.equals(ownNames);
    }

    /** The table of an entry that is no workbook. */
    static Opened of(
            Container container, int entry, FileKind name, String charset, SampleSize size, Decisions decisions)
            throws IOException {
        FileFormat format = Formats.recognise(container, entry);
        FileFormat named = name.extension().matches("(?i)jsonl|ndjson") ? FileFormat.JSON_LINES : FileFormat.CSV;
        Optional<RecordSource> records =
                RecordSource.find(container, entry, format, texts(named, List.of()), decisions);
        if (records.isPresent()) {
            return records(container, entry, records.get(), size);
        }
        Optional<ShortText> shortText =
                size.isAll() && format == FileFormat.CSV && decisions.marks().isEmpty()
                        ? ShortText.of(container, entry, charset, size, decisions)
                        : Optional.empty();
        if (shortText.isPresent()) {
            return of(shortText.get());
        }
        Optional<TextEnds> ends =
                size.isAll() || !Mark.Kind.TRANSPOSED.among(decisions.marks()).isEmpty()
                        ? Optional.empty()
                        : Optional.of(new TextEnds(container, entry, size.bytes()));
        TextHead head =
                TextHead.guess(ends.map(TextEnds::head).orElse(() -> container.open(entry)), charset, decisions);
        Frame frame = head.frame();
        Excerpt read = ends.isEmpty()
                ? NO_END
                : ends.get()
                        .records(head.text(), frame.bodyLine(), frame.names().size());
        Grid body = head.columns().of(ends.isEmpty() ? head.text().grid(frame.bodyLine()) : read.grid());
        Lines lines = TableFinder.lines(body, frame, decisions.marks());
        return new Opened(
                framed(format, head).withTotals(body, lines),
                FilledRows.of(TableFinder.withoutSkipped(body, lines), frame, lines, decisions),
                read,
                lines.groups().size(),
                List.of());
    }

    private static FoundTable framed(FileFormat format, TextHead head) {
        Syntax syntax = head.text().syntax();
        CsvDialect dialect = CsvDialect.DEFAULT.in(head.text().charset());
        return framed(
                format,
                syntax.delimiter() == '\t' || syntax.delimiter() > ' '
                        ? dialect.withSigns(syntax.delimiter(), syntax.quote(), syntax.escape())
                        : dialect.withSigns('\t', '"', CsvDialect.NONE),
                head.frame(),
                List.of(),
                "",
                TitleParameters.of(head.frame().titles()));
    }

    private static FoundTable framed(
            FileFormat format,
            CsvDialect dialect,
            Frame frame,
            List<Integer> positions,
            String sheet,
            Map<String, String> titles) {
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
                positions,
                sheet,
                titles,
                FormHead.of(frame),
                List.of());
    }

    /** The same with the names of one of its lines, and with its header declared as that of another table. */
    FoundTable namedBy(Row header, FoundTable like) {
        List<String> named = IntStream.range(0, names.size())
                .mapToObj(field -> HeaderKey.tidy(header.text(field)))
                .toList();
        CsvDialect declared = dialect.around(like.dialect.header(), Optional.empty());
        return new FoundTable(format, place, declared, named, named, units, positions, sheet, titles, form, totals);
    }

    private FoundTable withTotals(Grid body, Lines lines) throws IOException {
        List<Long> wanted = lines.leftOut().stream()
                .filter(some -> some.kind() == LeftOut.Kind.TOTAL)
                .flatMap(some -> some.first().stream())
                .filter(line -> line <= MAX_LINE_OF_TOTAL)
                .toList();
        if (wanted.isEmpty()) {
            return this;
        }
        long last = Collections.max(wanted);
        List<Row> found = new ArrayList<>();
        body.read(row -> {
            if (wanted.contains(row.line())) {
                found.add(row);
            }
            return row.line() < last;
        });
        return new FoundTable(
                format, place, dialect, names, ownNames, units, positions, sheet, titles, form, List.copyOf(found));
    }

    private static Opened records(Container container, int entry, RecordSource source, SampleSize size)
            throws IOException {
        Syntax syntax = source.syntax();
        List<String> names = source.names().stream()
                .filter(name -> !HeaderKey.tidy(name).isEmpty())
                .toList();
        DatasetContract cells = texts(source.format(), names);
        Table place = new Table(entry, syntax, Lines.NONE, Fields.of(new int[0]), Map.of(), Optional.empty(), false);
        FoundTable table = new FoundTable(
                source.format(),
                syntax.kind() == Syntax.Kind.RECORDS
                                && DECLARABLE.matcher(syntax.place()).matches()
                        ? syntax.place()
                        : "",
                CsvDialect.DEFAULT,
                names,
                names,
                Collections.nCopies(names.size(), ""),
                List.of(),
                "",
                Map.of(),
                Optional.empty(),
                List.of());
        Grid rows = new RecordGrid(() -> Formats.open(cells, container, source.format(), place));
        Excerpt read = size.isAll() || names.isEmpty() ? NO_END : Excerpt.of(rows, size.bytes(), false);
        return new Opened(table, size.isAll() ? rows : read.grid(), read, 0, source.quoted());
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
    public boolean isGrid() {
        return format == FileFormat.CSV || format.hasSheets();
    }
}
