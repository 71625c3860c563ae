package io.landfall.contract.internal.recording;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the rows of a file have their time. Rows keep the order of the file, and times may repeat. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = TimeBase.Timestamp.class, name = "timestamp"),
    @JsonSubTypes.Type(value = TimeBase.TimeOfDay.class, name = "timeOfDay"),
    @JsonSubTypes.Type(value = TimeBase.Elapsed.class, name = "elapsed")
})
public sealed interface TimeBase {
    String column();

    /** A column of timestamps or dates. */
    record Timestamp(String column) implements TimeBase {}

    /**
     * Times of day. Without dates, a time that goes back by more than twelve hours has passed midnight.
     *
     * @param date the column with the day
     */
    record TimeOfDay(String column, Optional<String> date) implements TimeBase {}

    /**
     * Numbers that count time.
     *
     * @param since1970 whether 0 is 1970-01-01 in UTC, so that the numbers are timestamps, too
     */
    record Elapsed(String column, Unit unit, boolean since1970) implements TimeBase {
        /** Follows the symbol in the unit of a column, as in {@code ms since 1970}. */
        public static final String SINCE_1970 = " since 1970";

        /** The time of a column with this unit; empty if it is no unit of time. */
        public static Optional<Elapsed> of(String column, String unit) {
            return Unit.of(unit.replace(SINCE_1970, ""))
                    .map(known -> new Elapsed(column, known, unit.endsWith(SINCE_1970)));
        }

        /** The unit as a contract declares it. */
        public String declaredUnit() {
            return unit.symbol() + (since1970 ? SINCE_1970 : "");
        }
    }

    /** What elapsed time is counted in. */
    enum Unit {
        SECONDS(1, 1, "s sec secs second seconds с сек секунды секунд"),
        MILLISECONDS(1, 1_000, "ms msec msecs millis millisecond milliseconds мс мсек"),
        MICROSECONDS(1, 1_000_000, "us µs μs usec micros microsecond microseconds мкс"),
        NANOSECONDS(1, 1_000_000_000, "ns nsec nanos nanosecond nanoseconds нс"),
        MINUTES(60, 1, "min mins minute minutes мин минуты"),
        HOURS(3_600, 1, "h hr hrs hour hours ч час часы");

        private final int factor;
        private final int divisor;
        private final String spellings;

        Unit(int factor, int divisor, String spellings) {
            this.factor = factor;
            this.divisor = divisor;
            this.spellings = spellings;
        }

        /** The unit with one of its usual spellings. */
        public static Optional<Unit> of(String text) {
            String word = text.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
            return Stream.of(values())
                    .filter(unit -> List.of(unit.spellings.split(" ", -1)).contains(word))
                    .findFirst();
        }

        /** Such as {@code ms}. */
        public String symbol() {
            return spellings.substring(0, spellings.indexOf(' '));
        }

        /** Its name for people. */
        public Message inWords() {
            return switch (this) {
                case SECONDS -> Message.of("run.unit.s");
                case MILLISECONDS -> Message.of("run.unit.ms");
                case MICROSECONDS -> Message.of("run.unit.us");
                case NANOSECONDS -> Message.of("run.unit.ns");
                case MINUTES -> Message.of("run.unit.min");
                case HOURS -> Message.of("run.unit.h");
            };
        }

        /** Seconds are the value times this, divided by {@link #divisor}. Both are integers, so 300 ms are exactly 0.3 s. */
        public int factor() {
            return factor;
        }

        /** See {@link #factor}. */
        public int divisor() {
            return divisor;
        }

        public double toSeconds(double value) {
            return value * factor / divisor;
        }
    }
}
