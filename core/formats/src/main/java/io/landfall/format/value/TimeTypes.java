package io.landfall.format.value;

import io.landfall.contract.dataset.ColumnType;
import java.util.List;
import java.util.regex.Pattern;

/** The formats of the types for dates, times and timestamps. */
public final class TimeTypes {
    private static final Pattern OR = Pattern.compile(ColumnType.OR, Pattern.LITERAL);

    private TimeTypes() {}

    /** The patterns of which a format allows any. */
    public static List<String> alternatives(String format) {
        return List.of(OR.split(format, -1));
    }

    public static ColumnType withFormat(ColumnType type, String format) {
        if (type instanceof ColumnType.Date date) {
            return new ColumnType.Date(format, date.language(), date.firstYear());
        }
        return type instanceof ColumnType.Timestamp timestamp
                ? new ColumnType.Timestamp(format, timestamp.zone(), timestamp.language(), timestamp.firstYear())
                : new ColumnType.Time(format);
    }

    public static String iso(ColumnType type) {
        return type instanceof ColumnType.Date
                ? "yyyy-MM-dd"
                : type instanceof ColumnType.Time ? "HH:mm:ss" : "yyyy-MM-dd'T'HH:mm:ss";
    }

    /** Whether a value has exactly the parts of a type, and no offset, so that its pattern can stand for the declared one. */
    public static boolean isPlain(WrittenTime time, ColumnType type) {
        return time.offset().isEmpty()
                && time.date().isEmpty() == (type instanceof ColumnType.Time)
                && time.clockPattern().isEmpty() == (type instanceof ColumnType.Date);
    }
}
