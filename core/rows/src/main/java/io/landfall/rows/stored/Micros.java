package io.landfall.rows.stored;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/** Local times as microseconds since 1970-01-01T00:00. */
public final class Micros {
    /** The time of a row without a date. */
    public static final long NONE = Long.MIN_VALUE;

    public static final long PER_DAY = 86_400_000_000L;
    private static final long PER_SECOND = 1_000_000;
    private static final int NANOS = 1_000;

    private Micros() {}

    static long of(LocalDateTime time) {
        return time.toEpochSecond(ZoneOffset.UTC) * PER_SECOND + time.get(ChronoField.MICRO_OF_SECOND);
    }

    public static LocalDateTime time(long micros) {
        return LocalDateTime.ofEpochSecond(
                Math.floorDiv(micros, PER_SECOND), (int) Math.floorMod(micros, PER_SECOND) * NANOS, ZoneOffset.UTC);
    }

    /** Such as 202603; 0 for {@link #NONE}. */
    public static int month(long micros) {
        if (micros == NONE) {
            return 0;
        }
        LocalDate day = LocalDate.ofEpochDay(Math.floorDiv(micros, PER_DAY));
        return day.getYear() * 100 + day.getMonthValue();
    }

    public static int[] months(long[] times) {
        int[] months = new int[times.length];
        for (int i = 0; i < times.length; i++) {
            boolean isSameDay = i > 0 && Math.floorDiv(times[i], PER_DAY) == Math.floorDiv(times[i - 1], PER_DAY);
            months[i] = isSameDay ? months[i - 1] : month(times[i]);
        }
        return months;
    }

    /** Such as {@code 2026-03}; empty for 0. */
    public static String monthName(int month) {
        return month == 0
                ? ""
                : YearMonth.of(Math.floorDiv(month, 100), Math.floorMod(month, 100))
                        .toString();
    }

    /** The local times of a column with dates. */
    static long[] local(Cells cells, ZoneId zone) {
        long[] times = new long[cells.size()];
        long unit = cells.type.kind() == CellType.Kind.DATE ? PER_DAY : 1;
        for (int i = 0; i < times.length; i++) {
            times[i] = cells.missing[i] || cells.isText(i) ? NONE : cells.numbers[i] * unit;
        }
        if (cells.type.kind() == CellType.Kind.INSTANT) {
            shift(times, zone.getRules());
        }
        return times;
    }

    private static void shift(long[] times, ZoneRules zone) {
        long from = 0;
        long until = 0;
        long offset = 0;
        for (int i = 0; i < times.length; i++) {
            if (times[i] == NONE) {
                continue;
            }
            if (times[i] < from || times[i] >= until) {
                Instant instant = Instant.ofEpochSecond(Math.floorDiv(times[i], PER_SECOND));
                ZoneOffsetTransition next = zone.nextTransition(instant);
                from = times[i];
                until = next == null ? Long.MAX_VALUE : next.toEpochSecond() * PER_SECOND;
                offset = zone.getOffset(instant).getTotalSeconds() * PER_SECOND;
            }
            times[i] += offset;
        }
    }
}
