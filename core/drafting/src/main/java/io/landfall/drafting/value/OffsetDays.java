package io.landfall.drafting.value;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.value.WrittenDate;
import io.landfall.format.value.WrittenTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.LongStream;

/** The first and the last time of each day and offset in one field. The order of day and month is decided later. */
public final class OffsetDays {
    private static final int MAX_DAYS = 10_000;

    private final Map<Map.Entry<WrittenDate, ZoneOffset>, LongSummaryStatistics> clocks = new HashMap<>();

    public void add(WrittenTime time) {
        if (time.offset().isPresent() && time.date().isPresent() && clocks.size() < MAX_DAYS) {
            clocks.computeIfAbsent(
                            Map.entry(time.date().get(), time.offset().get()), day -> new LongSummaryStatistics())
                    .accept(time.micros());
        }
    }

    public List<OffsetDateTime> times(DateOrder order) {
        List<OffsetDateTime> times = new ArrayList<>();
        clocks.forEach((key, clock) -> key.getKey()
                .day(key.getKey().fixed().orElse(order))
                .map(day -> day.atStartOfDay().atOffset(key.getValue()))
                .ifPresent(start -> LongStream.of(clock.getMin(), clock.getMax())
                        .forEach(micros -> times.add(start.plus(micros, ChronoUnit.MICROS)))));
        return times;
    }
}
