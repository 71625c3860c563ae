package io.landfall.report.consolidation;

import io.landfall.contract.internal.formula.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellAddress;

/** The sheets that one sender's form can lend to the sections of a report. */
final class LentLayout {
    /** A sender may lack sections and lines, and may have typed over formulas or pasted values. */
    static final Comparator<LentLayout> BEST_FIRST = Comparator.<LentLayout>comparingInt(
                    layout -> layout.lacking.size())
            .thenComparingLong(LentLayout::missingLines)
            .thenComparingLong(layout ->
                    -layout.designs.stream().mapToLong(Design::formulas).sum());

    private final SentBook lender;
    private final List<SentBook> all;
    private final List<SentForm> other;
    private final List<Place> places = new ArrayList<>();
    private final List<FilledSection> lacking = new ArrayList<>();
    private final List<Design> designs = new ArrayList<>();

    /** A table of the lender, with the lines that it must show. A section may go on in a further table. */
    private record Place(SentForm table, Design.Block block, List<String> lines) {}

    /** Takes all forms that were read, to compare with. */
    LentLayout(SentBook lender, List<SentBook> all, List<FilledSection> sections) {
        this.lender = lender;
        this.all = all;
        this.other = lender.comparable(all);
        sections.forEach(this::place);
        places.sort(Comparator.comparingInt(place -> place.block().header()));
        if (!places.isEmpty()) {
            places.get(0).table().sheet().orElseThrow().getWorkbook().forEach(this::addSheet);
        }
    }

    /** At least half of its lines must be there, and none twice. One that is not goes with the line before it. */
    private void place(FilledSection section) {
        List<Place> own = lender.tables().stream()
                .filter(table -> places.stream().map(Place::table).noneMatch(table::equals))
                .flatMap(
                        table -> table.block(section).map(block -> new Place(table, block, new ArrayList<>())).stream())
                .toList();
        List<String> found = own.stream()
                .flatMap(place -> place.block().lines().values().stream())
                .filter(section.lines()::contains)
                .toList();
        if (own.isEmpty()
                || Set.copyOf(found).size() < found.size()
                || 2 * found.size() < section.lines().size()) {
            lacking.add(section);
            return;
        }
        Place last = own.get(0);
        for (String line : section.lines()) {
            last = own.stream()
                    .filter(place -> place.block().lines().containsValue(line))
                    .findFirst()
                    .orElse(last);
            last.lines().add(line);
        }
        places.addAll(own);
    }

    private List<Place> on(Sheet sheet) {
        return places.stream().filter(place -> isOn(place.table(), sheet)).toList();
    }

    private static boolean isOn(SentForm table, Sheet sheet) {
        return table.sheet().equals(Optional.of(sheet));
    }

    /** Its name, and a title page, belong to the form if another sender has a sheet of that name. */
    private void addSheet(Sheet sheet) {
        boolean isShared = other.stream()
                .flatMap(table -> table.sheet().stream())
                .anyMatch(each -> each.getSheetName().equals(sheet.getSheetName()));
        NavigableMap<CellAddress, String> texts = new TreeMap<>();
        int from = 0;
        for (Place place : on(sheet)) {
            texts.putAll(above(place.table(), from, from > 0));
            texts.putAll(place.table().printed(place.block(), new FormTitle(place.table(), other)));
            from = place.block().lines().lastKey() + 1;
        }
        if (from > 0) {
            texts.putAll(below(on(sheet).get(0).table(), from, Sheets.MAX_ROWS));
        }
        lender.titlePages().stream()
                .filter(page -> isShared && isOn(page, sheet))
                .forEach(page -> texts.putAll(above(page, 0, true)));
        texts.values().removeIf(String::isBlank);
        if (!texts.isEmpty()) {
            designs.add(new Design(
                    isShared ? sheet.getSheetName() : "",
                    new Grid(sheet, false, lender.sharedPictures(sheet, all)),
                    texts,
                    on(sheet).stream().map(Place::block).toList(),
                    false));
        }
    }

    /** From a row to the head of a table. Between two tables, people may sign the upper one. */
    private NavigableMap<CellAddress, String> above(SentForm table, int from, boolean maySign) {
        NavigableMap<CellAddress, String> texts =
                Sheets.rows(new FormTitle(table, other).above(), from, table.header());
        for (int row = from; maySign && row < table.header(); row++) {
            String text = Sheets.row(table.texts(), row);
            if (text.contains("__") && !PeriodText.isIn(Sheets.row(texts, row))) {
                texts.putAll(below(table, row, row + 1));
            }
        }
        return texts;
    }

    private NavigableMap<CellAddress, String> below(SentForm table, int from, int to) {
        FormTitle title = new FormTitle(table, other);
        NavigableMap<CellAddress, String> texts = new TreeMap<>(Sheets.rows(table.texts(), from, to));
        texts.replaceAll((at, text) -> table.isHidden(at) ? "" : title.below(at, text));
        return texts;
    }

    private long missingLines() {
        return places.stream()
                .flatMap(place -> place.lines().stream()
                        .filter(line -> !place.block().lines().containsValue(line)))
                .count();
    }

    /** The sections that have no place in it. */
    List<FilledSection> lacking() {
        return lacking;
    }

    /**
     * Its sheets in their order, with the lines that the sender lacks. Call it once.
     *
     * @param totals by line and by the formula of the column
     */
    Stream<Design> designs(BiFunction<String, String, Value> totals) {
        return designs.stream()
                .map(design -> new MissingLines(design, totals)
                        .inserted(on(design.grid().sheet()).stream()
                                .map(Place::lines)
                                .toList()));
    }
}
