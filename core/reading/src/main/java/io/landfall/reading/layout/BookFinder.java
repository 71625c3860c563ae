package io.landfall.reading.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Table;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.form.FormBook;
import io.landfall.reading.form.GuessedSections;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.CrossTable;
import io.landfall.reading.header.DeclaredHead;
import io.landfall.reading.header.SortedHeader;
import io.landfall.reading.header.TitleParameters;
import io.landfall.reading.mark.MarkedSide;
import io.landfall.reading.question.TableQuestions;
import io.landfall.reading.question.ValueQuestions;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the tables of a workbook. Below its header a sheet is judged by the rules for text, in {@link TableFinder}. */
public final class BookFinder {

    private final Terms terms;
    private final DatasetContract contract;
    private final Decisions decisions;
    private final ColumnNames names;
    private final Map<String, String> parameters = new HashMap<>();

    public BookFinder(Terms terms) {
        this.terms = terms;
        this.contract = terms.contract();
        this.decisions = terms.decisions();
        this.names = new ColumnNames(contract);
    }

    /** A layout for each sheet that is read; there is at least one. */
    public List<Table> tables(int entry, Book book) throws IOException {
        if (ContractKeys.FORM_SECTIONS.isSetIn(contract)) {
            return new SectionFinder(terms, parameters).tables(entry, book);
        }
        SheetChoice choice = new SheetChoice(contract, decisions);
        List<Sheet> sheets = ofOneKind(choice.of(MarkedSide.of(book, decisions.marks())));
        Map<Sheet, List<Table>> tables = new LinkedHashMap<>();
        RepeatedSheets repeated = new RepeatedSheets();
        for (Sheet sheet : sheets) {
            List<Table> blocks = decisions.onSheet(
                    sheets.size() > 1 ? sheet.name() : "", () -> blocks(entry, sheet, choice.isHeadless(sheet)));
            tables.put(sheet, blocks);
            if (sheets.size() > 1) {
                repeated.add(sheet, blocks.get(0), contract.columns());
            }
        }
        for (Map.Entry<Sheet, List<Sheet>> extracts : repeated.extracts().entrySet()) {
            for (Sheet sheet : unwanted(extracts.getValue(), extracts.getKey())) {
                tables.remove(sheet);
                repeated.remove(sheet);
            }
        }
        for (Map.Entry<Sheet, Sheet> selection : repeated.selections().entrySet()) {
            Sheet sheet = selection.getKey();
            if (decisions.confirms(
                    TableQuestions.selection(sheet.name(), selection.getValue().name()))) {
                tables.remove(sheet);
                repeated.remove(sheet);
            }
        }
        for (Sheet sheet : repeated.find()) {
            if (!SheetChoice.isWanted(TableQuestions.repeats(sheet.name()), decisions)) {
                tables.remove(sheet);
            }
        }
        checkSections(book);
        return tables.values().stream().flatMap(List::stream).toList();
    }

    /** A form of one table drops a further section, or stores it under the first one's columns. A person may have chosen the table. */
    private void checkSections(Book book) throws IOException {
        if (contract.overview().summaries().form().isEmpty()
                || !decisions.marks().isEmpty()
                || contract.place().isPresent()
                || !book.sheets().stream().allMatch(Sheet::isIntact)) {
            return;
        }
        List<String> sections = GuessedSections.of(FormBook.of(book)).stream()
                .map(GuessedSections.Section::first)
                .map(part -> part.name().isEmpty() ? part.lines().get(0) : part.name())
                .toList();
        if (sections.size() > 1) {
            decisions.check(new Check(
                    Check.Kind.NOTHING_LEFT_BEHIND,
                    Check.State.FAILS,
                    Message.of("section.one-table").with("sections", Decisions.listed(sections))));
            decisions.note(Message.of("section.addable"));
        }
    }

    /** Asks once about all extracts of a sheet, unless someone has decided on that sheet as a summary. */
    private List<Sheet> unwanted(List<Sheet> extracts, Sheet whole) throws UnreadableFileException {
        if (decisions.isAnswered(TableQuestions.repeats(whole.name()).id())) {
            return List.of();
        }
        List<Sheet> unmarked = new ArrayList<>();
        for (Sheet sheet : extracts) {
            if (!decisions
                    .given(TableQuestions.selection(sheet.name(), whole.name()))
                    .equals(Optional.of(Decisions.KEEP))) {
                unmarked.add(sheet);
            }
        }
        List<String> sheets = unmarked.stream().map(Sheet::name).toList();
        return !sheets.isEmpty() && decisions.confirms(TableQuestions.extracts(sheets, whole.name()))
                ? unmarked
                : List.of();
    }

    /** Asks about each sheet whose title names another subject, or another unit than that of the contract, or else of the first sheet. */
    private List<Sheet> ofOneKind(List<Sheet> sheets) throws IOException {
        if (sheets.size() == 1) {
            return sheets;
        }
        Map<Sheet, TitleUnit> units = new LinkedHashMap<>();
        Map<Sheet, SheetSubjects.Subject> subjects = new LinkedHashMap<>();
        for (Sheet sheet : sheets) {
            names.findHeader(SheetHead.of(sheet, contract).frame().rows()).ifPresent(frame -> {
                TitleUnit.above(frame).ifPresent(unit -> units.put(sheet, unit));
                subjects.put(sheet, SheetSubjects.Subject.of(sheet, frame));
            });
        }
        Optional<TitleUnit> usual = TitleUnit.declared(contract)
                .filter(declared -> !units.values().stream().allMatch(declared::differsFrom))
                .or(() -> units.values().stream().findFirst());
        List<Sheet> kept = new ArrayList<>(sheets);
        for (Map.Entry<Sheet, TitleUnit> each : units.entrySet()) {
            Sheet sheet = each.getKey();
            if (each.getValue().differsFrom(usual.orElseThrow())) {
                subjects.remove(sheet);
                if (decisions.confirms(TableQuestions.otherUnit(
                        sheet.name(), each.getValue().text(), usual.get().text()))) {
                    kept.remove(sheet);
                }
            }
        }
        kept.removeAll(SheetSubjects.unwanted(List.copyOf(subjects.values()), decisions));
        return kept;
    }

    /** What the title lines say; the first sheet wins. */
    public Map<String, String> parameters() {
        return parameters;
    }

    /** One table, or the blocks of one that goes on to the right. */
    private List<Table> blocks(int entry, Sheet sheet, boolean isHeadless) throws IOException {
        SheetHead whole = settledHead(sheet, isHeadless);
        int[] known = new ColumnNames(whole.local(contract))
                .matchWithPositions(whole.frame().names(), false);
        CrossTable.match(contract, whole.frame(), known);
        List<SheetHead> blocks = decisions.readsStructure() ? SideBlocks.of(whole) : List.of();
        if (blocks.isEmpty()
                || IntStream.of(known).skip(blocks.get(0).columns().size()).anyMatch(column -> column >= 0)) {
            return List.of(table(entry, SideTables.settle(whole, field -> known[field] >= 0, decisions)));
        }
        decisions.note(Message.of("printed.blocks").with("count", blocks.size()));
        List<Table> tables = new ArrayList<>();
        for (SheetHead block : blocks) {
            tables.add(table(entry, block));
        }
        return Collections.unmodifiableList(tables);
    }

    private Table table(int entry, SheetHead head) throws IOException {
        return table(entry, head, TableFinder.FormTitle.NONE);
    }

    /** A section of a form has the values of the form's title. */
    Table table(int entry, SheetHead head, TableFinder.FormTitle title) throws IOException {
        TitleParameters.add(parameters, head.parameters(), contract);
        Table table = new TableFinder(new Terms(head.local(contract), decisions, terms.declared()), title)
                .ofSheet(entry, head);
        SkippedLines skipped = new SkippedLines(table.lines().skipped());
        IntPredicate isRow = line -> line >= table.lines().body() && !skipped.contains(line);
        List<Long> hidden =
                head.sheet().hiddenLines().filter(isRow).asLongStream().boxed().toList();
        if (!hidden.isEmpty()) {
            decisions.note(Message.of("sheet.hidden-rows").with("lines", Phrases.first(hidden, LeftOut.MAX_NAMED)));
        }
        checkCurrencies(head, table.fields().columnOfField(), isRow);
        return table;
    }

    /** Asks about a column whose cells show several currencies only through their formats, unless its rows name them. The bare numbers would be added up. */
    private void checkCurrencies(SheetHead head, int[] columnOfField, IntPredicate isRow) throws IOException {
        for (int field = 0; field < columnOfField.length; field++) {
            List<String> currencies = head.sheet().signs(field, isRow).stream()
                    .map(Vocabulary::currency)
                    .filter(code -> !code.isEmpty())
                    .distinct()
                    .toList();
            if (columnOfField[field] >= 0
                    && currencies.size() > 1
                    && head.frame().below().stream()
                            .flatMap(row -> row.texts().stream())
                            .map(Vocabulary::currency)
                            .noneMatch(currencies::contains)) {
                Column column = contract.columns().get(columnOfField[field]);
                decisions.confirms(ValueQuestions.shownCurrencies(head.frame().scope(), column, currencies));
            }
        }
    }

    /** Where the table of a sheet is, with all that stands beside it. */
    public SheetHead settledHead(Sheet sheet, boolean isHeadless) throws IOException {
        SheetHead whole = SheetHead.of(sheet, contract);
        Optional<Frame> marked = whole.marked(decisions).flatMap(new DeclaredHead(contract, decisions)::fitted);
        return (marked.isPresent() ? whole.with(marked.get()) : head(whole, isHeadless))
                .settled(contract.columns().stream().map(Column::position).collect(Collectors.toSet()), decisions);
    }

    /** What is declared is the first candidate for a file that release 1.0 sealed. */
    private SheetHead head(SheetHead sheet, boolean isHeadless) throws IOException {
        List<Row> rows = sheet.frame().rows();
        if (rows.stream().allMatch(row -> row.filled() == 0)) {
            throw new UnreadableFileException("empty", Message.of("text.empty"));
        }
        boolean hasHeader = contract.csv().header().present();
        int declared = Frame.before(rows, contract.csv().header().skipLines() + 1L);
        if (decisions.keepsDeclared() && declared < rows.size()) {
            Frame frame = Frame.of(rows, declared, declared + (hasHeader ? 1 : 0));
            if (2 * names.count(frame.names()) > names.inFile().size()
                    || contract.columns().stream().anyMatch(column -> column.position() > 0)) {
                return sheet.with(frame);
            }
        }
        DeclaredHead rules = new DeclaredHead(contract, decisions);
        if (isHeadless) {
            return sheet.with(rules.inOrder(sheet.frame()));
        }
        if (!hasHeader) {
            return sheet.with(rules.withoutDeclaredHeader(rows, declared, sheet.local(contract)));
        }
        Optional<Frame> named = names.findHeader(rows);
        if (named.isEmpty()) {
            return sheet.with(rules.withoutNames(rows));
        }
        Frame merged = names.withSpannedNames(sheet.withMerges(named.get()));
        Frame best = names.count(merged.names()) >= names.count(named.get().names()) ? merged : named.get();
        Frame frame = rules.confirmed(new SortedHeader(contract, names).withRowsAbove(best), rows);
        return sheet.with(frame.withNames(IntStream.range(0, sheet.columns().size())
                .mapToObj(field -> field < frame.names().size() ? frame.names().get(field) : "")
                .toList()));
    }
}
