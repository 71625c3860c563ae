package io.landfall.cli.combine.generated;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A line of a sheet. It has true values, and may show something else in their place. */
final class Line {
    enum Role {
        ROW,
        HEADER,
        HEADING,
        SUBTOTAL,
        TOTAL,
        NOTE,
        BLANK
    }

    final Role role;
    int indent;

    /** The rows that a sum adds up. */
    List<Line> parts = List.of();

    /** The fractions of a cent that sums include, although the row does not show them. */
    final Map<Field, BigDecimal> residues = new EnumMap<>(Field.class);

    private final Map<Field, Cell> values = new EnumMap<>(Field.class);
    private final Map<Field, Cell> shown = new EnumMap<>(Field.class);

    Line(Role role) {
        this.role = role;
    }

    Line put(Field field, Cell cell) {
        values.put(field, cell);
        return this;
    }

    Line put(Field field, String text) {
        return put(field, new Cell.Text(text));
    }

    Line put(Field field, BigDecimal value) {
        return put(field, new Cell.Figure(value));
    }

    /** Changes what the file shows, and keeps the true value. */
    void show(Field field, Cell cell) {
        shown.put(field, cell);
    }

    Cell value(Field field) {
        return values.getOrDefault(field, Cell.empty());
    }

    Cell shown(Field field) {
        return shown.getOrDefault(field, value(field));
    }

    String text(Field field) {
        return value(field) instanceof Cell.Text text ? text.text() : "";
    }

    /** Returns zero if the cell has no figure. */
    BigDecimal figure(Field field) {
        return value(field) instanceof Cell.Figure figure ? figure.value() : BigDecimal.ZERO;
    }

    Line copy() {
        Line copy = new Line(role);
        copy.values.putAll(values);
        copy.shown.putAll(shown);
        return copy;
    }
}
