package io.landfall.reading.title;

import io.landfall.contract.internal.title.TitleCell;
import io.landfall.format.record.Row;
import io.landfall.reading.date.TitleDates;
import io.landfall.reading.row.HeaderKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cells above the header of one table. It finds a value by a {@link TitleCell}, and the other way round. */
public final class Title {
    private static final int MAX_CELLS = 2_000;
    private static final Pattern LABELLED = Pattern.compile("(\\p{L}[^:=]{0,62}?) ?(?:(?<!\\d):|: |=)(?!//).*");
    private static final Pattern FILLING = Pattern.compile("^(?:[\\s:=_.,;)]|[-–—](?!\\d))+|[\\s_,;(–—-]+$");

    private final List<Cell> cells;

    /** The cells as the file has them. A contract may name words that span two labels of one cell. */
    private final List<Cell> written;

    private final List<Title> further;

    /** A cell with a text; its field counts from 0. */
    public record Cell(long line, int field, String text) {
        Optional<String> label() {
            Matcher pair = LABELLED.matcher(text);
            return pair.matches() ? Optional.of(pair.group(1)) : Optional.empty();
        }
    }

    public Title(List<Row> rows) {
        this(rows, List.of());
    }

    /** A title that lacks a labelled text takes it from the first of {@code further} that has it. Dates are never taken so. */
    public Title(List<Row> rows, List<Title> further) {
        this(cells(rows, true), cells(rows, false), further);
    }

    private Title(List<Cell> cells, List<Cell> written, List<Title> further) {
        this.cells = cells;
        this.written = written;
        this.further = List.copyOf(further);
    }

    private static List<Cell> cells(List<Row> rows, boolean byMeaning) {
        List<Cell> cells = new ArrayList<>();
        for (int at = 0; at < rows.size() && cells.size() < MAX_CELLS; at++) {
            List<Cell> line = cells(rows.get(at), byMeaning, MAX_CELLS - cells.size());
            cells.addAll(byMeaning ? SplitDates.joined(line) : line);
        }
        return List.copyOf(cells);
    }

    /** In a text, a delimiter with a space behind it is punctuation, unless a label follows. */
    private static List<Cell> cells(Row row, boolean splits, int max) {
        List<Cell> cells = new ArrayList<>();
        for (int field = 0; field < row.size() && cells.size() < max; field++) {
            for (String text : splits ? Labels.split(row.text(field)) : List.of(row.text(field))) {
                Cell cell = new Cell(row.line(), field, HeaderKey.tidy(text).replaceFirst("^[#/ ]+", ""));
                if (cell.text().isEmpty()) {
                    continue;
                }
                if (!cells.isEmpty()
                        && !row.isOfSheet()
                        && row.cells().get(field).startsWith(" ")
                        && cell.label().isEmpty()) {
                    Cell left = cells.remove(cells.size() - 1);
                    cell = new Cell(left.line(), left.field(), HeaderKey.tidy(left.text() + ", " + cell.text()));
                }
                cells.add(cell);
            }
        }
        return cells;
    }

    /** Whether a row has numbers only within a period that is spread over cells. */
    public static boolean isSplitDate(Row row) {
        List<Cell> line = cells(row, false, MAX_CELLS);
        List<Cell> joined = SplitDates.joined(line);
        return joined.size() < line.size()
                && joined.stream().noneMatch(cell -> cell.text().matches("[-\\d ,.]*\\d"));
    }

    /** A cell with several labels is one cell for each, and a period that is spread over cells is one. */
    public List<Cell> cells() {
        return cells;
    }

    List<Title> further() {
        return further;
    }

    /** The different texts at a place. A cell that has the words as its label wins over one that only contains them. */
    public List<String> find(TitleCell place, boolean isDate) {
        return Stream.of(
                        Stream.of(this),
                        Stream.of(new Title(written, written, List.of())).filter(any -> !written.equals(cells)),
                        further.stream().filter(any -> !isDate && !place.equals(TitleCell.ALONE)))
                .flatMap(titles -> titles)
                .map(title -> title.findOwn(place, isDate))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private List<String> findOwn(TitleCell place, boolean isDate) {
        Words after = Words.of(place.after());
        List<Cell> labelled = cells.stream()
                .filter(cell -> after.size() > 0
                        && Words.of(cell.label().orElse(cell.text())).keys().equals(after.keys()))
                .toList();
        return (labelled.isEmpty() ? cells : labelled)
                .stream()
                        .filter(cell -> !labelled.isEmpty() || isDate || mayHave(cell, place))
                        .filter(cell -> hasBeside(cell, -1, place.below()) && hasBeside(cell, 1, place.above()))
                        .map(cell -> value(cell, after, Words.of(place.before()), isDate))
                        .filter(value -> isDate
                                ? TitleDates.areIn(value)
                                : Words.of(value).size() > 0)
                        .distinct()
                        .toList();
    }

    /** "Branch manager: Lee" and "Costs by branch and month" name no branch. */
    private boolean mayHave(Cell cell, TitleCell place) {
        if (cell.label().isPresent() || (place.after().isEmpty() && isLabelWithoutColon(cell.text()))) {
            return false;
        }
        return !place.before().isEmpty()
                || (Words.of(cell.text()).indexOf(Words.of(place.after())) == 0
                        && (place.after().isEmpty()
                                || rightOf(cell).isEmpty()
                                || Labels.ofName(cell.text()).equals(Optional.of(place.after()))));
    }

    /** What follows a name that was not filled in is no name. */
    private static boolean isLabelWithoutColon(String text) {
        return Labels.ofName(text).isPresent() || Labels.isOfContact(text) || Labels.isOfCode(text);
    }

    private String value(Cell cell, Words after, Words before, boolean isDate) {
        Words words = Words.of(cell.text());
        int start = words.indexOf(after);
        if (start < 0) {
            return "";
        }
        String value = bare(words.behind(start + after.size()));
        if (after.size() > 0 && (value.isEmpty() || (isDate && !TitleDates.areIn(value)))) {
            // Printed forms have cells of their own for day, month and year.
            value = bare(value + " "
                    + rightOf(cell).stream()
                            .filter(other -> isDate || !bare(other.text()).isEmpty())
                            .limit(isDate ? MAX_CELLS : 1)
                            .map(Cell::text)
                            .collect(Collectors.joining(" ")));
        }
        if (before.size() == 0) {
            return value;
        }
        Words rest = Words.of(value);
        return rest.indexOf(before) < 0 ? "" : bare(rest.inFrontOf(rest.indexOf(before)));
    }

    /** Up to the next label. */
    private List<Cell> rightOf(Cell cell) {
        return line(cell.line())
                .filter(other -> other.field() > cell.field())
                .takeWhile(other -> other.label().isEmpty() && !Labels.isOfCode(other.text()))
                .toList();
    }

    private Stream<Cell> line(long line) {
        return cells.stream().filter(cell -> cell.line() == line);
    }

    /** The cell above or below: in the next line that has any, the one in the same field or the only one. */
    private Optional<Cell> beside(Cell cell, int direction) {
        List<Cell> next = cells.stream()
                .map(Cell::line)
                .filter(line -> Long.signum(line - cell.line()) == direction)
                .min(Comparator.comparingLong(line -> Math.abs(line - cell.line())))
                .map(line -> line(line).toList())
                .orElse(List.of());
        return next.stream()
                .filter(other -> other.field() == cell.field()
                        || (next.size() == 1 && line(cell.line()).count() == 1))
                .findFirst();
    }

    private boolean hasBeside(Cell cell, int direction, String words) {
        return words.isEmpty()
                || beside(cell, direction)
                        .filter(other -> Words.of(other.text()).indexOf(Words.of(words)) == 0)
                        .isPresent();
    }

    private static String bare(String text) {
        return FILLING.matcher(text).replaceAll("");
    }

    /** The label of a cell: its own, or the words in the cell to its left. */
    public Optional<String> label(Cell cell) {
        return cell.label()
                .or(() -> line(cell.line())
                        .filter(left -> left.field() < cell.field()
                                && !bare(left.text()).isEmpty())
                        .reduce((first, last) -> last)
                        .map(left -> left.text().replaceFirst("[\\s:=]+$", ""))
                        .filter(text -> text.matches("[\\p{L}№][^:=]*") && !TitleDates.areIn(text)));
    }

    /** How the value of a cell is found in other files; empty if no words lead to it alone. */
    public Optional<TitleCell> place(Cell cell, boolean isDate) {
        List<TitleCell> places = new ArrayList<>();
        label(cell).ifPresent(label -> places.add(TitleCell.between(label, "")));
        if (isDate || TitleDates.areIn(cell.text())) {
            // As few words as possible, since the others may name the sender.
            Words front = Words.of(TitleDates.before(cell.text()));
            for (int word = isDate ? front.size() - 1 : 0; word >= 0 && front.size() > 0; word--) {
                places.add(TitleCell.between(bare(front.behind(word)), ""));
            }
        }
        // Both neighbours, so that a file without the line does not give the next one in its place.
        places.add(new TitleCell("", "", unchanging(beside(cell, -1)), unchanging(beside(cell, 1))));
        if (isDate) {
            places.add(places.size() - 1, TitleCell.ALONE);
        }
        return places.stream()
                .filter(place -> {
                    List<String> found = find(place, isDate);
                    return found.size() == 1
                            && (cell.label().isPresent()
                                    || cell.text().contains(found.get(0))
                                    || found.get(0).contains(cell.text()));
                })
                .findFirst();
    }

    private static String unchanging(Optional<Cell> neighbour) {
        return neighbour
                .map(cell -> cell.label().orElseGet(() -> {
                    String front = bare(TitleDates.before(cell.text()));
                    return front.isEmpty() ? cell.text() : front;
                }))
                .orElse("");
    }
}
