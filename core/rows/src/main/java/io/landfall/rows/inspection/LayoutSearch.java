package io.landfall.rows.inspection;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Table;
import io.landfall.contract.template.TemplateLayout;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordScanner;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.record.RecordGrid;
import io.landfall.format.sheet.Book;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.header.TitleParameters;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.layout.BookFinder;
import io.landfall.reading.layout.RepeatedEntries;
import io.landfall.reading.layout.TableFinder;
import io.landfall.reading.mark.MarkedSheets;
import io.landfall.rows.validation.WrittenColumn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the layout of each entry of a file, from all of its rows. */
final class LayoutSearch {
    /** Reasons for which an entry of a zip is no table of the dataset, rather than a damaged one. */
    private static final Set<String> SIDE_FILES =
            Set.of("missing-columns", "no-table", "no-sheet", "nested", "unsupported", "charset-unsure", "empty");

    private final DatasetContract contract;
    private final Container container;
    private final long rangeBytes;
    private final Decisions decisions;
    private final TableRanges tables = new TableRanges();
    private final Map<String, String> parameters = new HashMap<>();
    private Optional<RepeatedEntries> repeated = Optional.empty();
    private boolean explainsBetter = true;

    LayoutSearch(DatasetContract contract, Container container, long rangeBytes, Decisions decisions) {
        this.contract = contract;
        this.container = container;
        this.rangeBytes = rangeBytes;
        this.decisions = decisions;
    }

    static TableFinder finder(DatasetContract contract, Decisions decisions) {
        return new TableFinder(terms(contract, decisions));
    }

    private static Terms terms(DatasetContract contract, Decisions decisions) {
        return new Terms(contract, decisions.under(contract), column -> WrittenColumn.declared(contract, column));
    }

    /** False if the file was only tried as text because it is of no other format. */
    boolean explainsBetter() {
        return explainsBetter;
    }

    Inspection inspect(List<Container.Entry> data) throws IOException {
        TableFinder finder = finder(contract, decisions);
        if (contract.findsLayout() && ZipContent.likelyTables(data).size() > 1) {
            repeated = Optional.of(new RepeatedEntries(decisions));
        }
        List<Container.Entry> unread = new ArrayList<>(data);
        Optional<UnreadableFileException> refusal = Optional.empty();
        for (Container.Entry entry : MarkedSheets.entries(
                decisions.keepsDeclared() ? data : ZipContent.likelyTables(data), decisions.marks())) {
            try {
                add(entry, finder);
                unread.remove(entry);
            } catch (UnreadableFileException e) {
                if (!SIDE_FILES.contains(e.reason())
                        || e.coded().code().equals("file.missing-columns")
                        || decisions.keepsDeclared()) {
                    throw e;
                }
                refusal = refusal.or(() -> Optional.of(e));
            }
        }
        if (unread.size() == data.size()) {
            throw refusal.orElseThrow();
        }
        if (!unread.isEmpty()) {
            decisions.note(Message.of("reading.side-files")
                    .with(
                            "files",
                            Decisions.listed(
                                    unread.stream().map(Container.Entry::name).toList())));
        }
        return tables.inspection(
                        decisions.used(),
                        ZippedChannels.notes(contract, tables.tables(), decisions.notes()),
                        decisions.checks(),
                        parameters)
                .needing(decisions.growth());
    }

    private void add(Container.Entry entry, TableFinder finder) throws IOException {
        explainsBetter = contract.format() != FileFormat.XLSX;
        FileFormat recognised = Formats.recognise(container, entry.number());
        if (tables.format()
                .filter(first -> first != recognised
                        && (first.hasSheets() || recognised.hasSheets() || recognised == FileFormat.XML))
                .isPresent()) {
            throw new UnreadableFileException(
                    "no-table",
                    Message.of("draft.no-table").with("kind", recognised.title())); // mostly the same table once more
        }
        if (recognised.hasSheets()) {
            addBook(entry, recognised);
        } else if (ContractKeys.FORM_SECTIONS.isSetIn(contract)) {
            explainsBetter = true;
            throw new UnreadableFileException("no-table", Message.of("section.no-workbook"));
        } else {
            noteOtherFormat(addTable(entry, recognised, finder));
        }
    }

    private void addRecords(Container.Entry entry, FileFormat format, Table table) throws IOException {
        tables.addRecords(contract, container, format, table);
        compare(entry, table, new RecordGrid(() -> Formats.open(contract, container, format, table)));
    }

    private void compare(Container.Entry entry, Table table, Grid rows) throws IOException {
        if (repeated.isPresent()) {
            // Different channels of a run may have equal readings.
            int kind = Recording.of(contract).isPresent()
                    ? table.fields().columns().hashCode()
                    : 0;
            repeated.get().add(entry.name(), kind, rows);
        }
    }

    private void noteOtherFormat(FileFormat format) {
        if (format != contract.format()) {
            decisions.note(Message.of("reading.differs")
                    .with("found", format.title())
                    .with("declared", contract.format().title()));
        }
    }

    private void addBook(Container.Entry entry, FileFormat format) throws IOException {
        explainsBetter = true;
        Book book = Formats.book(format, container, entry.number());
        boolean isTemplate = TemplateLayout.isReadBy(contract)
                && book.sheets().stream().anyMatch(sheet -> sheet.name().equals(TemplateLayout.LISTS));
        BookFinder finder =
                new BookFinder(terms(isTemplate ? TemplateLayout.declaredIn(contract) : contract, decisions));
        List<Table> found;
        try {
            found = finder.tables(entry.number(), book);
        } finally {
            decisions.under(contract); // the terms of a template end with it, also if it is refused
        }
        for (Table table : found) {
            addRecords(entry, format, table);
        }
        TitleParameters.add(parameters, finder.parameters(), contract);
        if (!isTemplate) {
            noteOtherFormat(format);
        }
    }

    private FileFormat addTable(Container.Entry entry, FileFormat recognised, TableFinder finder) throws IOException {
        Optional<RecordSource> records = RecordSource.find(container, entry.number(), recognised, contract, decisions);
        FileFormat format = records.map(RecordSource::format).orElse(FileFormat.CSV);
        explainsBetter = records.isPresent() || contract.format() == FileFormat.CSV;
        if (records.isPresent()) {
            Table table = finder.ofRecords(
                    entry.number(),
                    records.get().syntax(),
                    records.get().names(),
                    records.get().hasSchema(),
                    layout -> new RecordGrid(() -> Formats.open(contract, container, format, layout)));

            addRecords(entry, format, table);
            TitleParameters.add(
                    parameters, StatedFacts.settle(container, entry.number(), records.get(), decisions), contract);
        } else {
            TableFinder.Matched matched = finder.match(() -> container.open(entry.number()));
            explainsBetter = true;
            TextSource text = matched.head().text();
            long body = matched.head().frame().bodyLine();
            boolean seekable = container.kind() == Container.Kind.PLAIN && text.isUnchanged();
            RecordScanner scanner = TableRanges.scanned(text, body, seekable ? rangeBytes : Long.MAX_VALUE);
            RecordScanner.Scanned scanned = scanner.finish();
            Table table = finder.ofText(entry.number(), matched, text.grid(body), scanner.blankLines(), false);
            compare(entry, table, TableFinder.withoutSkipped(text.grid(body), table.lines()));
            tables.addText(entry.name(), text, table, matched.head().frame().names(), scanned, seekable);
            TitleParameters.add(parameters, matched.parameters(), contract);
        }
        return format;
    }
}
