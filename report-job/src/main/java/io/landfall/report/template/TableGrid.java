package io.landfall.report.template;

import io.landfall.report.query.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.w3c.dom.Element;

/** The columns of a Word table. Widths are in twentieths of a point. */
final class TableGrid {
    private final Element table;

    TableGrid(Element table) {
        this.table = table;
    }

    /** A cell over some columns, from {@code first}. */
    record Place(Element cell, int first, int columns) {}

    List<Place> places() {
        List<Place> places = new ArrayList<>();
        for (Element row : Word.children(table, "tr")) {
            int column = number(row, "trPr", "gridBefore", 0);
            for (Element cell : Word.children(row, "tc")) {
                int columns = number(cell, "tcPr", "gridSpan", 1);
                places.add(new Place(cell, column, columns));
                column += columns;
            }
        }
        return places;
    }

    /** Zero for a column that has none in this unit. */
    double[] widths() {
        return columns().stream()
                .map(column -> Word.attribute(column, "w"))
                .mapToDouble(width -> width.matches("\\d+(\\.\\d+)?") ? Double.parseDouble(width) : 0)
                .toArray();
    }

    /** That of a cell; by the grid if its own is automatic or a percentage. */
    double width(Element cell) {
        return property(cell, "tcPr", "tcW")
                .filter(width -> Word.attribute(width, "type").matches("|dxa"))
                .map(width -> Word.attribute(width, "w"))
                .filter(width -> width.matches("\\d+(\\.\\d+)?"))
                .map(Double::valueOf)
                .orElseGet(() -> places().stream()
                        .filter(place -> place.cell().equals(cell))
                        .flatMapToDouble(place ->
                                Arrays.stream(widths()).skip(place.first()).limit(place.columns()))
                        .sum());
    }

    void resize(double[] widths) {
        List<Element> columns = columns();
        for (int i = 0; i < widths.length; i++) {
            Word.attribute(columns.get(i), "w", Long.toString(Math.round(widths[i])));
        }
        for (Place place : places()) {
            property(place.cell(), "tcPr", "tcW").ifPresent(width -> {
                Word.attribute(width, "type", "dxa");
                Word.attribute(
                        width,
                        "w",
                        Long.toString(Math.round(Arrays.stream(widths)
                                .skip(place.first())
                                .limit(place.columns())
                                .sum())));
            });
        }
    }

    /** Removes the columns whose mark names a query without rows. The others share their width. */
    void removeUnwanted(Scope scope) {
        NavigableSet<Integer> unwanted = new TreeSet<>();
        for (Place place : places()) {
            for (Element paragraph : Word.children(place.cell(), "p")) {
                ParagraphText text = new ParagraphText(paragraph);
                Mark.ofColumn(text.text()).ifPresent(mark -> {
                    text.replace(mark.start(), mark.end(), "");
                    if (!mark.holdsIn(scope)) {
                        IntStream.range(place.first(), place.first() + place.columns())
                                .forEach(unwanted::add);
                    }
                });
            }
        }
        double before = Arrays.stream(widths()).sum();
        unwanted.descendingSet().forEach(this::remove);
        double after = Arrays.stream(widths()).sum();
        if (after > 0 && after < before) {
            resize(Arrays.stream(widths()).map(width -> width * before / after).toArray());
        }
    }

    private void remove(int column) {
        columns().stream().skip(column).findFirst().ifPresent(Word::remove);
        for (Place place : places()) {
            if (place.first() == column && place.columns() == 1) {
                Word.remove(place.cell());
            } else if (place.first() <= column && column < place.first() + place.columns()) {
                property(place.cell(), "tcPr", "gridSpan")
                        .ifPresent(span -> Word.attribute(span, "val", Integer.toString(place.columns() - 1)));
            }
        }
    }

    private List<Element> columns() {
        return Word.children(table, "tblGrid").stream()
                .flatMap(grid -> Word.children(grid, "gridCol").stream())
                .toList();
    }

    static Optional<Element> property(Element owner, String properties, String name) {
        return Word.children(owner, properties).stream()
                .flatMap(all -> Word.children(all, name).stream())
                .findFirst();
    }

    static int number(Element owner, String properties, String name, int otherwise) {
        return property(owner, properties, name)
                .map(given -> Word.attribute(given, "val"))
                .filter(value -> value.matches("\\d{1,6}"))
                .map(Integer::valueOf)
                .orElse(otherwise);
    }
}
