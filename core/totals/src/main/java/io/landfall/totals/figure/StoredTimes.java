package io.landfall.totals.figure;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.internal.formula.Value;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Objects;

/** Reads the texts that databases return for timestamps and times of day. */
final class StoredTimes {
    /** Spark writes an instant in UTC, without an offset. */
    private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral(' ')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffset("+HH:mm:ss", "+00")
            .toFormatter(Locale.ROOT);

    private StoredTimes() {}

    static boolean isTime(Column column) {
        return column.type() instanceof ColumnType.Timestamp || column.type() instanceof ColumnType.Time;
    }

    /** The time on the clock of its column. */
    static Value read(Column column, String returned) {
        try {
            if (!(column.type() instanceof ColumnType.Timestamp type)) {
                return new Value.Time(LocalTime.parse(returned));
            }
            TemporalAccessor parsed = TIMESTAMP.parse(returned);
            LocalDateTime time = LocalDateTime.from(parsed);
            ZoneOffset offset = Objects.requireNonNullElse(parsed.query(TemporalQueries.offset()), ZoneOffset.UTC);
            return new Value.Time(
                    type.zone().isEmpty()
                            ? time
                            : LocalDateTime.ofInstant(time.toInstant(offset), ZoneId.of(type.zone())));
        } catch (DateTimeParseException e) { // the column had another type when the file was stored
            return new Value.Text(returned);
        }
    }
}
