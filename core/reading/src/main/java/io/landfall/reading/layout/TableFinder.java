package io.landfall.reading.layout;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.value.TotalLabel;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.LineDecisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.form.FormLines;
import io.landfall.reading.header.ColumnMatch;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.CrossTable;
import io.landfall.reading.header.DeclaredHead;
import io.landfall.reading.header.FieldUnits;
import io.landfall.reading.header.PeriodAbove;
import io.landfall.reading.header.TextHead;
import io.landfall.reading.header.TitleParameters;
import io.landfall.reading.line.BodyReading;
import io.landfall.reading.mark.MarkedRows;
import io.landfall.reading.mark.MarkedSide;
import io.landfall.reading.row.FormRows;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.LineAccount;
import io.landfall.reading.row.RowLengths;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.SkippedLines;
import io.landfall.reading.row.SpannedNames;
import io.landfall.reading.row.UnitRows;
import io.landfall.reading.spelling.Spellings;
import io.landfall.reading.title.TitleColumns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds the layout of a table whose header is known: its columns, the lines that are no rows, and the spellings, in this order. */
public final class TableFinder {
    private final Terms terms;
    private final DatasetContract contract;
    private final Decisions decisions;
    private final ColumnNames names;
    private final FormTitle titleOfForm;

    /**
     * What the title of a form says about one of its sections.
     *
     * @param values they take the place of those above its header
     * @param unit it holds unless another one is above its header
     */
    record FormTitle(Map<String, String> values, Optional<TitleUnit> unit) {
        static final FormTitle NONE = new FormTitle(Map.of(), Optional.empty());
    }

    /** A frame with its rows of units, the column of each field, and the fields that the contract does not name. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Columns(Frame frame, int[] ofField, List<Integer> unknown, FieldUnits units) {}

    /** What a text or a sheet is like above its body; see {@link TextHead}. */
    private record Source(int entry, Syntax syntax, long firstLine, boolean asDeclared) {}

    /** A text whose columns are known. Its head has the rows of units. */
    public record Matched(TextHead head, Columns columns) {
        /** What its title lines say. */
        public Map<String, String> parameters() {
            return TitleParameters.of(head.frame().titles());
        }

        /** Whether a field without a name is reported as an unknown column, so that its values are no {@link UnnamedValue}. */
        public boolean reportsUnnamedColumn(DatasetContract contract) {
            return UnnamedValue.isReported(contract)
                    && UnnamedValue.fields(head.frame().names(), columns.ofField())
                            .anyMatch(columns.unknown()::contains);
        }
    }

    public TableFinder(Terms terms) {
        this(terms, FormTitle.NONE);
    }

    /** For a section of a form. */
    TableFinder(Terms terms, FormTitle titleOfForm) {
        this.titleOfForm = titleOfForm;
        this.terms = terms;
        this.contract = terms.contract();
        this.decisions = terms.decisions();
        this.names = new ColumnNames(contract);
    }

    /** The rows of data below a frame that was found without a contract. */
    public static Grid rows(Grid body, Frame frame, List<Mark> marks) throws IOException {
        return withoutSkipped(body, lines(body, frame, marks));
    }

    /** Which lines are no rows, below a frame that was found without a contract. */
    public static Lines lines(Grid body, Frame frame, List<Mark> marks) throws IOException {
        return lines(body, frame, marks, false);
    }

    /** The same for a body that lacks rows, so that its total can't agree. */
    public static Lines linesOfSample(Grid body, Frame frame) throws IOException {
        return lines(body, frame, List.of(), true);
    }

    private static Lines lines(Grid body, Frame frame, List<Mark> marks, boolean sampled) throws IOException {
        return BodyReading.of(
                        SpannedNames.withTotalsInPlace(body, frame),
                        frame,
                        frame.shape(),
                        new Decisions(Map.of(), Decisions.Asker.ASSUME).marked(marks),
                        new LineDecisions(),
                        sampled,
                        FormLines.kept(body, frame))
                .account()
                .lines(frame);
    }

    public static Grid withoutSkipped(Grid body, Lines lines) {
        SkippedLines skipped = new SkippedLines(lines.skipped());
        return taker -> body.read(row -> skipped.contains(row.line()) || taker.take(row));
    }

    /** Finds the head of a text and its columns. The first bytes are enough. */
    public Matched match(TextSource.Bytes bytes) throws IOException {
        TextHead head = new DeclaredHead(contract, decisions).find(bytes);
        Columns columns = match(head.frame(), List.of());
        return new Matched(
                new TextHead(head.text(), columns.frame(), head.firstLine(), head.asDeclared(), head.columns()),
                columns);
    }

    private Columns match(Frame found, List<Integer> onSheet) throws IOException {
        Frame frame = ColumnMatch.withGroups(found, contract, names, decisions);
        int[] columnOfField = names.matchWithPositions(
                frame.names(), decisions.keepsDeclared() || hasHeadersAtPositions(frame.names()));
        CrossTable.match(contract, frame, columnOfField);
        if (!frame.header().isEmpty()
                && frame.units().isEmpty()
                && !MarkedRows.areAmong(decisions.marks())
                && !frame.below().isEmpty()) {
            RowShape shape = frame.shape().declared(columnOfField, contract.columns());
            boolean isDeclared = contract.csv().header().unitsLine()
                    && (decisions.keepsDeclared()
                            || !shape.fit(frame.below().get(0)).isData());
            frame = frame.withUnits(Math.max(UnitRows.count(frame.below(), shape), isDeclared ? 1 : 0));
        }
        ColumnMatch match = new ColumnMatch(contract, names, frame, columnOfField, decisions, onSheet);
        return new Columns(frame, columnOfField, match.settle(true), match.units());
    }

    private boolean hasHeadersAtPositions(List<String> header) {
        return contract.columns().stream()
                .allMatch(column -> column.position() == 0
                        || (column.position() <= header.size()
                                && HeaderKey.of(header.get(column.position() - 1))
                                        .equals(HeaderKey.of(column.source()))));
    }

    /**
     * The layout of a text.
     *
     * @param body its records below the header, or only the first and last ones if it is sampled
     * @param blank its empty lines below the header
     */
    public Table ofText(int entry, Matched matched, Grid body, LeftOut blank, boolean sampled) throws IOException {
        TextHead head = matched.head;
        return ofGrid(
                new Source(entry, head.text().syntax(), head.firstLine(), head.asDeclared()),
                matched.columns,
                head.columns().of(body),
                blank,
                sampled);
    }

    Table ofSheet(int entry, SheetHead head) throws IOException {
        Columns columns = match(head.frame(), head.columns());
        Syntax syntax = head.sheet().syntax();
        SheetHead matched = head.with(columns.frame());
        List<Integer> mergedOnce = MergedAmounts.settle(matched, columns.ofField(), terms);
        Table table = ofGrid(
                new Source(entry, syntax, 1, contract.format().hasSheets()),
                columns,
                matched.body(mergedOnce),
                LineAccount.of(
                        LeftOut.Kind.BLANK,
                        head.sheet().emptyLines(columns.frame().bodyLine())),
                false);
        return table.total()
                .map(head::onSheet)
                .map(table::withTotal)
                .orElse(table)
                .withFields(head.onSheet(table.fields()).withMergedOnce(mergedOnce));
    }

    private Table ofGrid(Source head, Columns columns, Grid body, LeftOut blank, boolean sampled) throws IOException {
        MarkedSide.note(head.syntax(), decisions);
        Frame frame = columns.frame();
        RowShape shape = frame.shape().declared(columns.ofField(), contract.columns());
        Row[] trailer = {new Row(0, List.of())};
        Grid records = contract.csv().trailer().isEmpty() || head.syntax().kind() == Syntax.Kind.SHEET
                ? body
                : withoutLast(body, trailer);
        checkUnit(columns);
        LineDecisions decided = decisions.lines(head.entry(), head.syntax().sheet());
        BodyReading reading = BodyReading.of(
                SpannedNames.withTotalsInPlace(records, frame),
                frame,
                shape,
                decisions,
                decided,
                sampled,
                FormLines.kept(records, shape, columns.ofField(), contract));
        reading.account().above(frame, head.firstLine());
        reading.account().add(blank);
        if (trailer[0].line() > 0) {
            reading.account().add(new LeftOut(LeftOut.Kind.FOOTER, 1, List.of(trailer[0].line())));
            noteTrailer(trailer[0], shape);
            LineDecisions.add(decided.marked(), trailer[0].line());
        }
        reading.account().notes(declaredLines(frame)).forEach(decisions::note);
        reading.total().filter(any -> !sampled).map(Findings::inWords).ifPresent(decisions::note);

        Lines lines = reading.account().lines(frame);
        Grid rows = withoutSkipped(records, lines);
        UnreadValues.check(rows, frame, columns.ofField(), terms);
        // A form needs its sender and period to know its lines. Other tables ask about their titles last.
        Optional<Map<String, String>> titles =
                TotalRules.of(contract).form().isPresent() ? Optional.of(titles(frame)) : Optional.empty();
        FormLines.check(records, rows, columns.ofField(), titles.orElse(Map.of()), terms);
        PeriodAbove.note(frame, decisions);
        List<Integer> filled = WrittenOnce.settle(frame, lines, field -> columns.ofField()[field] >= 0, decisions);
        RowLengths lengths = new RowLengths(frame, shape, columns.ofField(), contract.columns());
        Spellings spellings = new Spellings(terms, columns.ofField(), frame.scope(), head.asDeclared());
        NewFields added = new NewFields(contract, frame.names(), columns.unknown());
        int[] unnamed = UnnamedValue.fields(frame.names(), columns.ofField())
                .filter(field -> !sampled && !columns.unknown().contains(field))
                .toArray();
        List<UnnamedValue> unstored = new ArrayList<>();
        rows.read(row -> {
            lengths.add(row);
            if (!row.misquoted()
                    && row.extent() <= shape.width()
                    && (row.size() >= shape.width() || shape.fit(row).bad() == 0)) {
                spellings.add(row);
                added.add(row);
                if (unstored.isEmpty()) {
                    UnnamedValue.in(row, unnamed).ifPresent(unstored::add);
                }
            }
            return true;
        });
        added.report(decisions, sampled);
        unstored.forEach(value -> value.report(contract, decisions));
        char delimiter = head.syntax().delimiter();
        boolean prefersPoint =
                delimiter == ',' || (delimiter != ';' && contract.csv().decimalSeparator() == '.');
        Table table = new Table(
                head.entry(),
                head.syntax(),
                FormLines.numbered(lines, rows, contract),
                lengths.fields(columns.ofField(), decisions, contract.grows(), sampled)
                        .withFilledDown(filled.stream()
                                .map(field -> columns.ofField()[field])
                                .toList()),
                columns.units().addedTo(spellings.decide(prefersPoint)),
                reading.total(),
                sampled);
        return CrossTable.pinned(contract, frame, table).withTitles(titles.isPresent() ? titles.get() : titles(frame));
    }

    private Map<String, String> titles(Frame frame) throws IOException {
        return titleOfForm.values().isEmpty()
                ? TitleColumns.values(PeriodAbove.titles(frame), terms)
                : titleOfForm.values();
    }

    private void checkUnit(Columns columns) throws IOException {
        Optional<TitleUnit> found = TitleUnit.above(columns.frame()).or(titleOfForm::unit);
        if (found.isEmpty()) {
            return;
        }
        Optional<TitleUnit> other = TitleUnit.declared(contract).filter(found.get()::differsFrom);
        if (other.isPresent() && TotalRules.of(contract).form().isPresent()) {
            new FormUnit(found.get(), other.get(), terms).settle(columns.frame(), columns.ofField(), columns.units());
        } else {
            TitleUnit.check(found.get(), terms);
        }
    }

    private static Grid withoutLast(Grid body, Row[] last) {
        return taker -> {
            last[0] = new Row(0, List.of());
            body.read(row -> {
                Row before = last[0];
                last[0] = row;
                return before.line() == 0 || taker.take(before);
            });
        };
    }

    /** A declared trailer is never a row, but a draft of release 1.0 may have taken a customer's name for one. */
    private void noteTrailer(Row trailer, RowShape shape) {
        if (TotalLabel.of(trailer.text(0)) == TotalLabel.POSSIBLE
                && trailer.filled() == shape.width()
                && shape.fit(trailer).bad() == 0) {
            decisions.note(Message.of("reading.trailer")
                    .with("line", trailer.line())
                    .with("text", Decisions.shown(trailer.text(0))));
        }
    }

    private Set<LeftOut.Kind> declaredLines(Frame frame) {
        Set<LeftOut.Kind> declared = new HashSet<>();
        if (!frame.header().isEmpty()
                && (frame.firstLine() == contract.csv().header().skipLines() + 1
                        || ContractKeys.FORM_SECTIONS.isSetIn(contract))
                && FormRows.headerAmong(frame.titles()).isEmpty()) {
            declared.add(LeftOut.Kind.TITLE);
        }
        if (contract.csv().header().unitsLine()) {
            declared.add(LeftOut.Kind.UNITS);
        }
        return declared;
    }

    /**
     * The layout of records that name their fields.
     *
     * @param found the names in the file
     * @param hasSchema whether a column has a name there even if it has no values
     * @param records reads them by a layout, with a cell for each column of the contract
     */
    public Table ofRecords(
            int entry, Syntax syntax, List<String> found, boolean hasSchema, Function<Table, Grid> records)
            throws IOException {
        Frame frame = new Frame(List.of(), List.of(), List.of(), found, List.of());
        if (contract.reading().unpivot().isPresent()) {
            throw ColumnMatch.otherTable(contract, found);
        }
        int[] columnOfField = names.match(found);
        ColumnMatch match = new ColumnMatch(contract, names, frame, columnOfField, decisions, List.of());
        List<Integer> unknown = match.settle(hasSchema);
        new NewFields(contract, found, unknown).report(decisions, false);
        TitleColumns.values(List.of(), terms);
        Map<String, String> sources = new HashMap<>();
        for (int field = 0; field < columnOfField.length; field++) {
            if (columnOfField[field] >= 0
                    && !contract.columns().get(columnOfField[field]).source().equals(found.get(field))) {
                sources.put(contract.columns().get(columnOfField[field]).name(), found.get(field));
            }
        }
        Fields fields = new Fields(contract.columns().size(), List.of(), sources, 0, 0, false);
        Spellings spellings = new Spellings(terms, fields.columnOfField(), frame.scope(), true);
        records.apply(new Table(entry, syntax, Lines.NONE, fields, Map.of(), Optional.empty(), false))
                .read(row -> {
                    spellings.add(row);
                    return true;
                });
        return new Table(
                entry,
                syntax,
                Lines.NONE,
                fields,
                match.units().addedTo(spellings.decide(contract.csv().decimalSeparator() == '.')),
                Optional.empty(),
                false);
    }
}
