package io.landfall.reading.row;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.value.MissingMarks;
import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenNumber;
import io.landfall.format.value.WrittenTime;

/** What a cell looks like. */
public enum CellKind {
    /** Nothing, or a word or mark for a missing value, such as {@code n/a} and {@code (D)}. */
    EMPTY,
    NUMBER,
    TIME,
    TEXT;

    /** Judges a text without spaces around it. A bound such as {@code <5} belongs among numbers. */
    public static CellKind of(String cell) {
        String text = SpelledValue.unwrapped(cell);
        if (text.isEmpty()) {
            return EMPTY;
        }
        if (WrittenNumber.of(text).isPresent() || isBound(text)) {
            return NUMBER;
        }
        if (Vocabulary.isMissing(text)) {
            return EMPTY;
        }
        return WrittenTime.of(text).isPresent() ? TIME : TEXT;
    }

    /** Judges a cell, by its type if it has one. */
    public static CellKind of(Row row, int field) {
        CellType type = row.type(field);
        if (type.isFaulty()) {
            return EMPTY;
        }
        return type.isNumber() ? NUMBER : type.isTime() ? TIME : of(row.text(field));
    }

    /** Judges a cell in a column of figures, where {@code x} and {@code F} are missing values, and {@code 5 h} and {@code 1,234E} numbers. */
    public static CellKind amongFigures(Row row, int field) {
        CellKind kind = of(row, field);
        if (kind != TEXT) {
            return kind;
        }
        if (MissingMarks.isAmongFigures(row.text(field))) {
            return EMPTY;
        }
        // Alone in its line, "5 records" is a remark.
        return WrittenNumber.amongFigures(row.text(field)).isPresent() && row.filled() > 1 ? NUMBER : TEXT;
    }

    /** What the values of a type look like. */
    public static CellKind of(ColumnType type) {
        if (type.isNumber()) {
            return NUMBER;
        }
        return type instanceof ColumnType.Text || type instanceof ColumnType.Bool ? TEXT : TIME;
    }

    /** Whether a text is a bound in place of a number, such as {@code <=5}. */
    public static boolean isBound(String text) {
        return !text.isEmpty()
                && "<>≤≥".indexOf(text.charAt(0)) >= 0
                && WrittenNumber.of(
                                text.substring(text.startsWith("=", 1) ? 2 : 1).strip())
                        .isPresent();
    }

    public boolean isTyped() {
        return this == NUMBER || this == TIME;
    }
}
