package io.landfall.format.record;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;

/**
 * Adds dates and times that are counted from 1970-01-01 to a {@link RecordBuilder}. Values out of range are added as
 * plain numbers, so that validation rejects them.
 */
public final class EpochTimes {
    private static final long NANOS = 1_000_000_000;
    private static final long NANOS_OF_DAY = 86_400 * NANOS;

    private EpochTimes() {}

    /** Adds a date, given in days since 1970-01-01. */
    public static void date(RecordBuilder record, long days) {
        try {
            record.day(LocalDate.ofEpochDay(days));
        } catch (DateTimeException e) {
            record.number(Long.toString(days)); // out of range: validation rejects it
        }
    }

    /** Adds a time of day, given in units of {@code nanos} nanoseconds since midnight. */
    public static void time(RecordBuilder record, long units, long nanos) {
        if (units < 0 || units >= NANOS_OF_DAY / nanos) {
            record.number(Long.toString(units));
        } else {
            record.time(LocalTime.ofNanoOfDay(units * nanos));
        }
    }

    /** Adds a timestamp, given in units since 1970-01-01T00:00, of which {@code perSecond} are a second. */
    public static void timestamp(RecordBuilder record, long units, long perSecond, boolean utc) {
        long seconds = Math.floorDiv(units, perSecond);
        int nanos = (int) (Math.floorMod(units, perSecond) * (NANOS / perSecond));
        try {
            record.timestamp(LocalDateTime.ofEpochSecond(seconds, nanos, ZoneOffset.UTC), utc);
        } catch (DateTimeException e) {
            record.number(Long.toString(units)); // out of range: validation rejects it
        }
    }

    /** Adds a timestamp, given in seconds since 1970-01-01T00:00 UTC and nanoseconds. */
    public static void instant(RecordBuilder record, long seconds, int nanos) {
        try {
            record.timestamp(LocalDateTime.ofEpochSecond(seconds, nanos, ZoneOffset.UTC), true);
        } catch (DateTimeException e) {
            record.number(Long.toString(seconds)); // out of range: validation rejects it
        }
    }

    /** ISO text of a duration of 12 bytes: months, days and milliseconds, as Avro and Parquet write it. */
    public static String duration(ByteBuffer little) {
        BigDecimal seconds = BigDecimal.valueOf(Integer.toUnsignedLong(little.getInt(8)), 3);
        return "P" + Integer.toUnsignedLong(little.getInt(0)) + "M" + Integer.toUnsignedLong(little.getInt(4)) + "DT"
                + seconds.toPlainString() + "S";
    }
}
