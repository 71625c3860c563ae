package io.landfall.rows.stored;

import io.landfall.contract.dataset.ColumnType;

/**
 * What the numbers of a column stand for.
 *
 * @param scale the decimal places of {@link Kind#EXACT}
 */
public record CellType(Kind kind, int scale) {
    static final CellType TEXT = new CellType(Kind.TEXT, 0);

    /** How the values are held and compared. */
    public enum Kind {
        TEXT,
        EXACT,
        DOUBLE,
        BOOLEAN,
        DATE,
        TIME,
        LOCAL_TIMESTAMP,
        INSTANT
    }

    static CellType of(ColumnType type) {
        return new CellType(kindOf(type), type instanceof ColumnType.Decimal decimal ? decimal.scale() : 0);
    }

    private static Kind kindOf(ColumnType type) {
        if (type instanceof ColumnType.Text) {
            return Kind.TEXT;
        }
        if (type instanceof ColumnType.Float64) {
            return Kind.DOUBLE;
        }
        if (type instanceof ColumnType.Bool) {
            return Kind.BOOLEAN;
        }
        if (type instanceof ColumnType.Date) {
            return Kind.DATE;
        }
        if (type instanceof ColumnType.Timestamp time) {
            return time.zone().isEmpty() ? Kind.LOCAL_TIMESTAMP : Kind.INSTANT;
        }
        return type instanceof ColumnType.Time ? Kind.TIME : Kind.EXACT;
    }

    boolean hasDate() {
        return kind == Kind.DATE || kind == Kind.LOCAL_TIMESTAMP || kind == Kind.INSTANT;
    }
}
