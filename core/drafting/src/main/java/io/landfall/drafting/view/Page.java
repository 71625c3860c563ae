package io.landfall.drafting.view;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.LineDecisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.form.FormLines;
import io.landfall.reading.header.DeclaredHead;
import io.landfall.reading.header.Delimiters;
import io.landfall.reading.header.MarkedText;
import io.landfall.reading.header.TextHead;
import io.landfall.reading.layout.BookFinder;
import io.landfall.reading.layout.GuessedSheets;
import io.landfall.reading.layout.SheetHead;
import io.landfall.reading.line.BodyReading;
import io.landfall.reading.mark.FieldNames;
import io.landfall.reading.mark.MarkedSheets;
import io.landfall.reading.mark.MarkedSide;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.LineAccount;
import io.landfall.rows.inspection.ZipContent;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A sheet of a workbook, or a text, with the answers that hold for its file. */
record Page(
        String name, Container container, Container.Entry entry, Optional<Sheet> sheet, Map<String, String> answers) {
    /**
     * A page with its cells, and the table on it.
     *
     * @param grid with a field for each column of the page
     * @param body the records below the header, with the fields of the frame
     */
    record Opened(
            Optional<TextSource> text,
            Grid grid,
            Frame frame,
            Grid body,
            List<Integer> columns,
            Map<String, String> answers) {
        /** Sorts the lines of the body, with the given or else the recommended answers. */
        LineAccount sorted(List<Mark> marks) throws IOException {
            return BodyReading.of(
                            body,
                            frame,
                            frame.shape(),
                            assuming(answers, marks),
                            new LineDecisions(),
                            false,
                            FormLines.kept(body, frame))
                    .account();
        }
    }

    /** Those of a file. */
    static List<Page> of(Container container, Map<String, String> answers) throws IOException {
        List<Container.Entry> entries = ZipContent.likelyTables(container.entries());
        List<Page> pages = new ArrayList<>();
        for (Container.Entry entry : entries) {
            FileFormat format = entries.size() == 1
                    ? Formats.recognise(container, entry.number())
                    : Formats.of(container, entry.number());
            if (format == FileFormat.CSV) {
                pages.add(
                        new Page(entries.size() == 1 ? "" : entry.name(), container, entry, Optional.empty(), answers));
            } else if (format.hasSheets()) {
                Formats.book(format, container, entry.number()).sheets().stream()
                        .filter(sheet -> !sheet.isEmpty() && sheet.isIntact())
                        .forEach(sheet -> pages.add(new Page(
                                (entries.size() == 1 ? "" : entry.name() + "/") + sheet.name(),
                                container,
                                entry,
                                Optional.of(sheet),
                                answers)));
            }
        }
        return pages;
    }

    private static Decisions assuming(Map<String, String> answers, List<Mark> marks) {
        return new Decisions(answers, Decisions.Asker.ASSUME).marked(marks);
    }

    /** What marks call it. */
    String ownName() {
        return sheet.map(Sheet::name).orElse(entry.name());
    }

    boolean has(Table table) {
        return table.entry() == entry.number()
                && table.syntax().sheet().equals(sheet.map(Sheet::name).orElse(""));
    }

    boolean has(Statement.Place place) {
        return place.entry() == entry.number()
                && place.sheet().equals(sheet.map(Sheet::name).orElse(""));
    }

    /** The rows in which a mark searches its title. */
    List<Row> top() throws IOException {
        return sheet.isPresent() ? MarkedSheets.top(MarkedSheets.grid(decoded())) : List.of();
    }

    /** A container keeps only the workbook that was decoded last. */
    private Sheet decoded() throws IOException {
        return Formats.book(Formats.of(container, entry.number()), container, entry.number())
                .sheet(ownName());
    }

    /** With the table of a contract and its marks. */
    Opened open(DatasetContract contract) throws IOException {
        return open(Optional.of(contract), contract.reading().marks());
    }

    /** With the table of the contract, or else with that of a draft, or else with none. {@link Outcome} reports why. */
    Opened open(Optional<DatasetContract> contract, List<Mark> marks) throws IOException {
        try {
            return sheet.isPresent()
                    ? ofSheet(contract, assuming(answers, marks))
                    : ofText(contract, assuming(answers, marks));
        } catch (UnreadableFileException e) {
            return contract.isPresent() ? open(Optional.empty(), marks) : withoutTable(marks);
        }
    }

    private Opened ofSheet(Optional<DatasetContract> contract, Decisions decisions) throws IOException {
        Sheet own = MarkedSide.of(decoded(), decisions.marks());
        SheetHead head = contract.isPresent()
                ? new BookFinder(new Terms(contract.get(), decisions, column -> text -> true)).settledHead(own, false)
                : GuessedSheets.blocks(own, decisions).get(0);
        return new Opened(Optional.empty(), MarkedSheets.grid(own), head.frame(), head.body(), head.columns(), answers);
    }

    private Opened ofText(Optional<DatasetContract> contract, Decisions decisions) throws IOException {
        TextHead head = contract.isPresent()
                ? new DeclaredHead(contract.get(), decisions).find(this::bytes)
                : TextHead.guess(this::bytes, CsvDialect.FIND_CHARSET, decisions);
        return new Opened(
                Optional.of(head.text()),
                head.text().grid(1),
                head.frame(),
                head.columns().of(head.text().grid(head.frame().bodyLine())),
                FieldNames.of(head.frame()).places(),
                answers);
    }

    private InputStream bytes() throws IOException {
        return container.open(entry.number());
    }

    private Opened withoutTable(List<Mark> marks) throws IOException {
        String charset = Mark.Kind.CHARSET.among(marks).stream()
                .map(Mark::value)
                .findFirst()
                .orElse("UTF-8");
        Optional<TextSource> text = sheet.isPresent()
                ? Optional.empty()
                : Optional.of(MarkedText.likeliest(
                        new TextSource(this::bytes, charset, Syntax.of(CsvDialect.DEFAULT), CsvDialect.DEFAULT),
                        marks));
        Grid grid = text.isPresent() ? text.get().grid(1) : MarkedSheets.grid(decoded());
        Frame frame = Frame.of(Delimiters.head(grid), 0, 0);
        return new Opened(text, grid, frame, grid, FieldNames.of(frame).places(), answers);
    }
}
