package io.landfall.drafting.view;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Table;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.container.Container;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.ContentLimits;
import io.landfall.reading.row.LineAccount;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the marks that make left-out lines rows. It reads the file with them, and accepts them only if no other line becomes a row.
 * So no sum becomes one by a pattern that is too wide, on whichever sheet it stands.
 *
 * <p>A total is not proven while some of its rows are left out, so it may be among the lines. Therefore the first attempts spare the
 * lines that may be totals, and succeed if the audit then proves them.
 */
public final class TakeBack {
    private final SourceFile file;
    private final byte[] document;
    private final DatasetContract contract;
    private final Map<String, String> answers;
    private final List<Page> pages;

    /** A line of one of the pages, by the index of that. */
    private record Line(int page, int number) {}

    /** What a contract makes of the lines. */
    private record Result(List<BitSet> rows, List<Statement.Place> proven) {
        boolean isRow(Line line) {
            return rows.get(line.page()).get(line.number());
        }

        List<Line> rowsMissingIn(Result other) {
            return IntStream.range(0, rows.size())
                    .boxed()
                    .flatMap(page -> rows.get(page).stream().mapToObj(number -> new Line(page, number)))
                    .filter(line -> !other.isRow(line))
                    .toList();
        }
    }

    private TakeBack(SourceFile file, byte[] document, Map<String, String> answers, List<Page> pages) {
        this.file = file;
        this.document = document.clone();
        this.contract = new Attributes(document).contract();
        this.answers = answers;
        this.pages = pages;
    }

    /**
     * The edits of the contract: none if it reads the lines as rows already, and empty if no marks take back only these lines.
     *
     * @param document the contract in force
     * @throws io.landfall.format.source.UnreadableFileException if the file can't be opened
     */
    public static Optional<List<Edit>> edits(
            SourceFile file, byte[] document, Map<String, String> answers, List<Statement.Place> places)
            throws IOException {
        try (Container container = Container.open(file.original(), ContentLimits.DEFAULT)) {
            return new TakeBack(file, document, answers, Page.of(container, answers)).edits(places);
        }
    }

    private Optional<List<Edit>> edits(List<Statement.Place> places) throws IOException {
        Result before = read(contract);
        List<Line> listed = lines(places, (row, shape) -> true);
        List<Line> open = without(listed, lines(before.proven(), (row, shape) -> true)).stream()
                .filter(line -> !before.isRow(line))
                .toList();
        if (open.isEmpty()) {
            return listed.stream().anyMatch(before::isRow) ? Optional.of(List.of()) : Optional.empty();
        }
        List<Line> unlikeRows =
                lines(places, (row, shape) -> shape.identifying().stream().anyMatch(row::isBlank));
        Line last = open.get(open.size() - 1);
        boolean isBelowRows = last.number() >= before.rows().get(last.page()).length();
        Set<List<Line>> attempts = new LinkedHashSet<>(
                List.of(without(open, unlikeRows), without(open, isBelowRows ? List.of(last) : List.of()), open));
        attempts.remove(List.<Line>of());
        for (List<Line> taken : attempts) {
            Optional<List<Edit>> edits = attempt(before, taken, without(open, taken));
            if (edits.isPresent()) {
                return edits;
            }
        }
        return Optional.empty();
    }

    private Optional<List<Edit>> attempt(Result before, List<Line> taken, List<Line> spared) throws IOException {
        List<BitSet> expected = byPage(taken);
        for (int at = 0; at < pages.size(); at++) {
            expected.get(at).or(before.rows().get(at));
        }
        try {
            List<Edit> edits = marking(byPage(taken), expected);
            Result after = read(edits);
            // A row that is like the marked lines may be left out in their place. It gets a mark too.
            List<Line> displaced = before.rowsMissingIn(after);
            if (!displaced.isEmpty()) {
                edits = marking(
                        byPage(Stream.concat(taken.stream(), displaced.stream()).toList()), expected);
                after = read(edits);
            }
            return after.rows().equals(expected)
                            && without(spared, lines(after.proven(), (row, shape) -> true))
                                    .isEmpty()
                    ? Optional.of(edits)
                    : Optional.empty();
        } catch (InvalidEditException e) {
            return Optional.empty(); // the lines have no pattern, or the contract takes no marks
        }
    }

    private List<Edit> marking(List<BitSet> wanted, List<BitSet> rows) throws IOException {
        List<Mark> marks = new ArrayList<>(contract.reading().marks());
        for (int at = 0; at < pages.size(); at++) {
            new LineMarks(pages.get(at), Optional.of(contract), marks).addRows(wanted.get(at), rows.get(at));
        }
        return List.of(Edit.of("", Attribute.MARKS, marks));
    }

    private List<BitSet> byPage(List<Line> lines) {
        List<BitSet> numbers = pages.stream().map(any -> new BitSet()).toList();
        lines.forEach(line -> numbers.get(line.page()).set(line.number()));
        return numbers;
    }

    private static List<Line> without(List<Line> lines, List<Line> others) {
        Set<Line> dropped = Set.copyOf(others);
        return lines.stream().filter(line -> !dropped.contains(line)).toList();
    }

    /** The lines of the tables that are in some places and pass a test, in the order of the file. */
    private List<Line> lines(List<Statement.Place> places, BiPredicate<Row, RowShape> test) throws IOException {
        List<Line> lines = new ArrayList<>();
        for (int at = 0; at < pages.size(); at++) {
            int page = at;
            if (places.stream().anyMatch(pages.get(page)::has)) {
                Page.Opened opened = pages.get(page).open(contract);
                RowShape shape = opened.frame().shape();
                Predicate<Row> isListed = LeftOutLines.among(pages.get(page), places);
                numbers(opened.grid(), isListed.and(row -> test.test(inTable(row, opened), shape))).stream()
                        .forEach(number -> lines.add(new Line(page, number)));
            }
        }
        return lines;
    }

    /** With the fields of the table, which may begin in a later column. */
    private static Row inTable(Row row, Page.Opened page) {
        return new Row(row.line(), page.columns().stream().map(row::text).toList());
    }

    private Result read(List<Edit> edits) throws IOException {
        ContractEditor editor = new ContractEditor(document);
        Edits.apply(edits, editor);
        return read(new Attributes(editor.document()).contract());
    }

    private Result read(DatasetContract tried) throws IOException {
        Outcome outcome = Outcome.of(tried, file, answers, List.of());
        List<BitSet> rows = new ArrayList<>();
        for (Page page : pages) {
            rows.add(outcome.reads(page) ? rows(page.open(tried), outcome.table(page)) : new BitSet());
        }
        return new Result(rows, outcome.proven());
    }

    /** The lines that are read as rows, valid or not. */
    private static BitSet rows(Page.Opened page, Optional<Table> table) throws IOException {
        Lines lines = table.map(Table::lines).orElseGet(() -> new LineAccount().lines(page.frame()));
        SkippedLines skipped = new SkippedLines(lines.skipped());
        return numbers(
                page.grid(), row -> row.extent() > 0 && row.line() >= lines.body() && !skipped.contains(row.line()));
    }

    private static BitSet numbers(Grid grid, Predicate<Row> test) throws IOException {
        BitSet lines = new BitSet();
        grid.read(row -> {
            lines.set(Math.toIntExact(row.line()), test.test(row));
            return true;
        });
        return lines;
    }
}
