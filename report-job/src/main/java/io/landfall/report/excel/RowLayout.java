package io.landfall.report.excel;

import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.query.Scope;
import io.landfall.report.template.Mark;
import io.landfall.report.template.Placeholder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.xssf.usermodel.XSSFSheet;

/** Where the rows of a template's sheet are in the filled sheet. A row that is left out stays as an empty hidden row, so that formulas which refer to it remain valid. */
final class RowLayout {
    static final int LAST_ROW = 1_048_575;
    private static final int MAX_ROWS = 50_000;

    private final String sheet;
    private final List<CellRangeAddress> merged;
    private final int templateRows;
    private final List<Copy> copies = new ArrayList<>();

    /** By the row of the template, and then by each beginning of their repetitions. */
    private final NavigableMap<Integer, Map<List<Repetition>, List<Copy>>> byOrigin = new TreeMap<>();

    /** One pass through the rows from {@code first} of the template, for a row of a query. */
    record Repetition(int first, String query, int row) {}

    /**
     * A row of the filled sheet.
     * @param within the repetitions that it is part of, the outermost first
     */
    record Copy(int index, TemplateRow origin, Scope scope, List<Repetition> within, boolean isLeftOut) {}

    RowLayout(XSSFSheet template, Scope scope) {
        List<TemplateRow> rows = TemplateRow.of(template);
        this.sheet = template.getSheetName();
        this.merged = template.getMergedRegions();
        this.templateRows = rows.size();
        place(rows, scope, List.of());
    }

    String sheet() {
        return sheet;
    }

    List<Copy> copies() {
        return copies;
    }

    /** The copies of a row that share as many repetitions as possible with a place. */
    List<Copy> copies(int row, List<Repetition> within) {
        Map<List<Repetition>, List<Copy>> known = byOrigin.getOrDefault(row, Map.of());
        for (int depth = within.size(); depth >= 0; depth--) {
            List<Copy> found = known.get(within.subList(0, depth));
            if (found != null) {
                return found;
            }
        }
        return List.of();
    }

    /** Where a range begins that begins in this row of the template. */
    int first(int row, List<Repetition> within) {
        Integer kept = byOrigin.ceilingKey(row);
        return kept == null
                ? below(Math.max(row, templateRows))
                : copies(kept, within).get(0).index();
    }

    /** Where a range ends that ends in this row of the template. */
    int last(int row, List<Repetition> within) {
        if (row >= templateRows) {
            return below(row);
        }
        Integer kept = byOrigin.floorKey(row);
        List<Copy> found = kept == null ? List.of() : copies(kept, within);
        return found.isEmpty() ? 0 : found.get(found.size() - 1).index();
    }

    private int below(int row) {
        return Math.min(LAST_ROW, row - templateRows + copies.size());
    }

    /** Rows that follow one another; both ends belong to them. */
    record Run(int first, int last) {}

    /** The copies of a range of rows, without the other rows that have come between them. */
    List<Run> runs(int from, int to, List<Repetition> within) {
        int first = first(from, within);
        int last = Math.max(first, last(to, within));
        if (!isInterrupted(from, to, within)) {
            return List.of(new Run(first, last));
        }
        List<Run> runs = new ArrayList<>();
        int begin = first;
        for (Copy copy : copies.subList(first, Math.min(last + 1, copies.size()))) {
            if (copy.origin().index() < from || copy.origin().index() > to) {
                if (begin < copy.index()) {
                    runs.add(new Run(begin, copy.index() - 1));
                }
                begin = copy.index() + 1;
            }
        }
        runs.add(new Run(begin, last));
        return Collections.unmodifiableList(runs);
    }

    /** The rows between some runs. */
    Stream<Copy> between(List<Run> runs) {
        return IntStream.range(1, runs.size())
                .flatMap(at -> IntStream.range(
                        runs.get(at - 1).last() + 1, runs.get(at).first()))
                .mapToObj(copies::get);
    }

    /** Whether the rows between some runs have values in these columns. */
    boolean hasValuesBetween(List<Run> runs, int left, int right) {
        return between(runs)
                .filter(copy -> !copy.isLeftOut())
                .flatMap(copy -> copy.origin().values().stream())
                .anyMatch(column -> column >= left && column <= right);
    }

    private boolean isInterrupted(int from, int to, List<Repetition> within) {
        int own = byOrigin.subMap(from, true, to, true).keySet().stream()
                .mapToInt(row -> copies(row, within).size())
                .sum();
        return own < Math.min(last(to, within) + 1, copies.size()) - first(from, within);
    }

    private void place(List<TemplateRow> rows, Scope scope, List<Repetition> within) {
        int next = 0;
        while (next < rows.size()) {
            List<TemplateRow> rest = rows.subList(next, rows.size());
            next += rest.get(0).marks().isEmpty() ? placeRow(rest, scope, within) : placeSection(rest, scope, within);
        }
    }

    /** Rows that a merged cell with a value joins are repeated together. Returns how many rows it took. */
    private int placeRow(List<TemplateRow> rows, Scope scope, List<Repetition> within) {
        TemplateRow row = rows.get(0);
        Optional<String> source = row.source(scope);
        if (source.isEmpty()) {
            add(row, scope, within, false);
            return 1;
        }
        int height = merged.stream()
                .filter(cells -> cells.getFirstRow() == row.index())
                .filter(cells -> Placeholder.in(row.texts().getOrDefault(cells.getFirstColumn(), "")).stream()
                        .anyMatch(place -> place.query().equals(source.get())))
                .mapToInt(cells -> Math.min(rows.size(), cells.getLastRow() - row.index() + 1))
                .max()
                .orElse(1);
        repeat(source.get(), rows.subList(0, height), scope, within);
        return height;
    }

    /** Returns how many rows the section has. */
    private int placeSection(List<TemplateRow> rows, Scope scope, List<Repetition> within) {
        List<Mark> marks = rows.stream().flatMap(row -> row.marks().stream()).toList();
        int end = Mark.endOfFirst(marks);
        int last = 0;
        while (end >= rows.get(last).marks().size()) {
            end -= rows.get(last++).marks().size();
        }
        List<TemplateRow> region = new ArrayList<>(rows.subList(0, last + 1));
        region.set(last, region.get(last).withoutMark(end));
        region.set(0, region.get(0).withoutMark(0));
        Mark mark = marks.get(0);
        if (mark.repeats()) {
            repeat(mark.query(), region, scope, within);
        } else if (mark.holdsIn(scope)) {
            place(region, scope, within);
        } else {
            region.forEach(row -> add(row, scope, within, true));
        }
        return region.size();
    }

    private void repeat(String query, List<TemplateRow> region, Scope scope, List<Repetition> within) {
        List<Integer> rows = scope.rows(query);
        if (rows.isEmpty()) {
            region.forEach(row -> add(row, scope, within, true));
        }
        for (int row : rows) {
            List<Repetition> inner = new ArrayList<>(within);
            inner.add(new Repetition(region.get(0).index(), query, row));
            place(region, scope.at(query, row), inner);
        }
    }

    private void add(TemplateRow row, Scope scope, List<Repetition> within, boolean isLeftOut) {
        if (row.hasOnlyMarks()) {
            return;
        }
        if (copies.size() == MAX_ROWS) {
            throw new ReportRefusedException(
                    Message.of("form.many-rows").with("sheet", sheet).with("max", MAX_ROWS));
        }
        Copy copy = new Copy(copies.size(), row, scope, within, isLeftOut);
        copies.add(copy);
        for (int depth = 0; depth <= within.size(); depth++) {
            byOrigin.computeIfAbsent(row.index(), any -> new HashMap<>())
                    .computeIfAbsent(within.subList(0, depth), any -> new ArrayList<>())
                    .add(copy);
        }
    }
}
