package io.landfall.format.record;

/** What a workbook knows of a cell. The texts of numbers have a decimal point, and those of times are ISO 8601. */
public enum CellType {
    /** The format has no types, or the cell is empty. */
    UNKNOWN,
    TEXT,
    NUMBER,
    /** A fraction that is shown as a percentage. */
    PERCENT,
    /** An integer with the zeros that its format adds. */
    CODE,
    DATE,
    TIMESTAMP,
    TIME,
    /** Such as {@code 36:00:00}. */
    DURATION,
    BOOLEAN,
    /** Such as {@code #DIV/0!}. */
    ERROR,
    /** A formula without a stored value. */
    FORMULA;

    /** Whether only the text says what the value is. */
    public boolean isWritten() {
        return this == UNKNOWN || this == TEXT;
    }

    public boolean isNumber() {
        return this == NUMBER || this == PERCENT || this == CODE;
    }

    /** Whether the cell holds a date, a time or a duration. */
    public boolean isTime() {
        return this == DATE || this == TIMESTAMP || this == TIME || this == DURATION;
    }

    /** Whether the cell should have a value, and has none. */
    public boolean isFaulty() {
        return this == ERROR || this == FORMULA;
    }
}
