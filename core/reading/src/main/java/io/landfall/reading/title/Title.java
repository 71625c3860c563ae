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

    private final List<Cell> cells = new ArrayList<>();

    /** A cell with a text; its field counts from 0. */
    public record Cell(long line, int field, String text) {
        Optional<String> label() {
            Matcher pair = LABELLED.matcher(text);
            return pair.matches() ? Optional.of(pair.group(1)) : Optional.empty();
        }
    }

    /** In a text, a delimiter with a space behind it is punctuation, unless a label follows. */
    public Title(List<Row> rows) {
        for (Row row : rows) {
            int first = cells.size();
            for (int field = 0; field < row.size() && cells.size() < MAX_CELLS; field++) {
                Cell cell = new Cell(
                        row.line(), field, HeaderKey.tidy(row.text(field)).replaceFirst("^[#/ ]+", ""));
                if (cell.text().isEmpty()) {
                    continue;
                }
                if (cells.size() > first
                        && !row.isOfSheet()
                        && row.cells().get(field).startsWith(" ")
                        && cell.label().isEmpty()) {
                    Cell left = cells.remove(cells.size() - 1);
                    cell = new Cell(left.line(), left.field(), HeaderKey.tidy(left.text() + ", " + cell.text()));
                }
                cells.add(cell);
            }
        }
    }

    public List<Cell> cells() {
        return List.copyOf(cells);
    }

    /** The different texts at a place. A cell that has the words as its label wins over one that only contains them. */
    public List<String> find(TitleCell place, boolean isDate) {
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
        if (cell.label().isPresent()) {
            return false;
        }
        return !place.before().isEmpty()
                || (Words.of(cell.text()).indexOf(Words.of(place.after())) == 0
                        && (place.after().isEmpty() || rightOf(cell).isEmpty()));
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
                .takeWhile(other -> other.label().isEmpty())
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
                .min(Comparator.comparing(line -> Math.abs(line - cell.line())))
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
                        .filter(left -> left.field() < cell.field())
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
