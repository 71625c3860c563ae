package io.landfall.engine.view;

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
import io.landfall.engine.layout.row.LineAccount;
import io.landfall.engine.layout.row.SkippedLines;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.format.container.Container;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.ContentLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the marks that make left-out lines rows. It reads the file with them, and accepts them only if the rows are then the former
 * ones and these lines. So no sum becomes a row by a pattern that is too wide, on whichever sheet it stands.
 */
public final class TakeBack {
    private final SourceFile file;
    private final Map<String, String> answers;
    private final List<Page> pages;

    private TakeBack(SourceFile file, Map<String, String> answers, List<Page> pages) {
        this.file = file;
        this.answers = answers;
        this.pages = pages;
    }

    /**
     * The edits of the contract: none if it reads the lines as rows already, and empty if no marks take back exactly these lines.
     *
     * @param document the contract in force
     * @throws io.landfall.format.source.UnreadableFileException if the file can't be opened
     */
    public static Optional<List<Edit>> edits(
            SourceFile file, byte[] document, Map<String, String> answers, List<Statement.Place> places)
            throws IOException {
        try (Container container = Container.open(file.original(), ContentLimits.DEFAULT)) {
            return new TakeBack(file, answers, Page.of(container, answers)).edits(document, places);
        } catch (InvalidEditException e) {
            return Optional.empty(); // the lines have no pattern, or the contract takes no marks
        }
    }

    private Optional<List<Edit>> edits(byte[] document, List<Statement.Place> places) throws IOException {
        DatasetContract contract = new Attributes(document).contract();
        List<BitSet> expected = rows(contract);
        List<Mark> marks = new ArrayList<>(contract.reading().marks());
        boolean isFound = false;
        boolean isMissing = false;
        for (int at = 0; at < pages.size(); at++) {
            Page page = pages.get(at);
            if (places.stream().anyMatch(page::has)) {
                BitSet wanted = lines(page.open(contract).grid(), LeftOutLines.among(page, places));
                isFound |= !wanted.isEmpty();
                wanted.andNot(expected.get(at));
                isMissing |= !wanted.isEmpty();
                expected.get(at).or(wanted);
                new LineMarks(page, Optional.of(contract), marks).addRows(wanted, expected.get(at));
            }
        }
        if (!isMissing) {
            return isFound ? Optional.of(List.of()) : Optional.empty();
        }
        List<Edit> edits = List.of(Edit.of("", Attribute.MARKS, marks));
        ContractEditor editor = new ContractEditor(document);
        Edits.apply(edits, editor);
        return rows(new Attributes(editor.document()).contract()).equals(expected)
                ? Optional.of(edits)
                : Optional.empty();
    }

    /** For each page the lines that a contract reads as rows, valid or not. */
    private List<BitSet> rows(DatasetContract contract) throws IOException {
        Outcome outcome = Outcome.of(contract, file, answers, List.of());
        List<BitSet> rows = new ArrayList<>();
        for (Page page : pages) {
            rows.add(outcome.reads(page) ? rows(page.open(contract), outcome.table(page)) : new BitSet());
        }
        return rows;
    }

    private static BitSet rows(Page.Opened page, Optional<Table> table) throws IOException {
        Lines lines = table.map(Table::lines).orElseGet(() -> new LineAccount().lines(page.frame()));
        SkippedLines skipped = new SkippedLines(lines.skipped());
        return lines(
                page.grid(), row -> row.extent() > 0 && row.line() >= lines.body() && !skipped.contains(row.line()));
    }

    private static BitSet lines(Grid grid, Predicate<Row> test) throws IOException {
        BitSet lines = new BitSet();
        grid.read(row -> {
            lines.set(Math.toIntExact(row.line()), test.test(row));
            return true;
        });
        return lines;
    }
}
