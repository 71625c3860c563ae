package io.landfall.contract.dataset;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The type of a column's values, as the contract's {@code logicalType} and {@code physicalType} declare it. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = ColumnType.Text.class, name = "string"),
    @JsonSubTypes.Type(value = ColumnType.Int64.class, name = "integer"),
    @JsonSubTypes.Type(value = ColumnType.Float64.class, name = "number"),
    @JsonSubTypes.Type(value = ColumnType.Decimal.class, name = "decimal"),
    @JsonSubTypes.Type(value = ColumnType.Bool.class, name = "boolean"),
    @JsonSubTypes.Type(value = ColumnType.Date.class, name = "date"),
    @JsonSubTypes.Type(value = ColumnType.Timestamp.class, name = "timestamp"),
    @JsonSubTypes.Type(value = ColumnType.Time.class, name = "time")
})
public sealed interface ColumnType {
    /** Stands between the formats of a column that has several. */
    String OR = " | ";

    /** Value of {@code firstYear}: two-digit years end {@link #YEARS_AHEAD} years after the file's arrival. */
    int BY_ARRIVAL = 0;

    /** How many years after the file's arrival a two-digit year may lie by default. */
    int YEARS_AHEAD = 20;

    /** Returns this type with the century of two-digit years fixed for a file that arrived in the given year. */
    default ColumnType arrivedIn(int year) {
        return this;
    }

    /** Whether its values are integers, doubles or decimals. */
    @JsonIgnore
    default boolean isNumber() {
        return this instanceof Int64 || this instanceof Float64 || this instanceof Decimal;
    }

    /** Whether its values are dates or timestamps. */
    default boolean hasDate() {
        return this instanceof Date || this instanceof Timestamp;
    }

    /** Unicode text; Parquet STRING. */
    record Text() implements ColumnType {}

    /** 64-bit signed integer; Parquet INT64. */
    record Int64() implements ColumnType {}

    /** IEEE 754 double; Parquet DOUBLE. The default for {@code logicalType: number}. */
    record Float64() implements ColumnType {}

    /**
     * Exact decimal number; Parquet DECIMAL(precision, scale), INT32 up to 9 digits and INT64 beyond. Declared as
     * {@code physicalType: decimal(precision,scale)}.
     *
     * @param precision digits in all, 1 to 18
     * @param scale digits after the decimal point, 0 to precision
     */
    record Decimal(int precision, int scale) implements ColumnType {
        /** Checks the bounds. */
        public Decimal {
            if (precision < 1 || precision > 18 || scale < 0 || scale > precision) {
                throw new IllegalArgumentException("decimal(" + precision + "," + scale
                        + ") needs 1 <= precision <= 18 and 0 <= scale <= precision");
            }
        }
    }

    /**
     * true or false; Parquet BOOLEAN.
     *
     * @param yes texts that mean true, besides {@code true} and {@code 1}
     * @param no texts that mean false, besides {@code false} and {@code 0}
     */
    record Bool(List<String> yes, List<String> no) implements ColumnType {
        public Bool {
            yes = List.copyOf(yes);
            no = List.copyOf(no);
        }

        /** Without further texts. */
        public Bool() {
            this(List.of(), List.of());
        }
    }

    /**
     * Calendar date; Parquet DATE (days since 1970-01-01). Impossible dates, such as 31 April, are rejected.
     *
     * @param format pattern of {@link java.time.format.DateTimeFormatter}, {@code yyyy-MM-dd} unless declared; or several
     *     with {@value #OR} between them, of which the first that fits counts
     * @param language of the names of months and days
     * @param firstYear first of the hundred years that two digits can mean, or {@link #BY_ARRIVAL}
     */
    record Date(String format, DateLanguage language, int firstYear) implements ColumnType {
        /** With defaults for everything but the format. */
        public Date(String format) {
            this(format, DateLanguage.EN, BY_ARRIVAL);
        }

        /** The types with one of the formats each. */
        public List<Date> alternatives() {
            return formats(format)
                    .map(one -> new Date(one, language, firstYear))
                    .toList();
        }

        @Override
        public ColumnType arrivedIn(int year) {
            return firstYear == BY_ARRIVAL ? new Date(format, language, hundredYears(year)) : this;
        }
    }

    /**
     * Timestamp in microseconds. Local times that a daylight saving change skips are rejected. Without a zone it is
     * local time (Parquet TIMESTAMP, isAdjustedToUTC=false); with a zone values are stored in UTC
     * (isAdjustedToUTC=true).
     *
     * @param format pattern of {@link java.time.format.DateTimeFormatter}, {@code yyyy-MM-dd'T'HH:mm:ss} unless
     *     declared; {@code epoch-seconds} or {@code epoch-millis} for the time since 1970; or several with {@value #OR}
     *     between them
     * @param zone time zone of values that don't contain one; empty for local time
     * @param language of the names of months and days
     * @param firstYear first of the hundred years that two digits can mean, or {@link #BY_ARRIVAL}
     */
    record Timestamp(String format, String zone, DateLanguage language, int firstYear) implements ColumnType {
        /** With defaults for everything but format and zone. */
        public Timestamp(String format, String zone) {
            this(format, zone, DateLanguage.EN, BY_ARRIVAL);
        }

        /** The types with one of the formats each. */
        public List<Timestamp> alternatives() {
            return formats(format)
                    .map(one -> new Timestamp(one, zone, language, firstYear))
                    .toList();
        }

        @Override
        public ColumnType arrivedIn(int year) {
            return firstYear == BY_ARRIVAL ? new Timestamp(format, zone, language, hundredYears(year)) : this;
        }
    }

    /**
     * Time of day without a date; Parquet TIME (microseconds since midnight, isAdjustedToUTC=false).
     *
     * @param format pattern of {@link java.time.format.DateTimeFormatter}, {@code HH:mm:ss} unless declared; or several
     *     with {@value #OR} between them
     */
    record Time(String format) implements ColumnType {
        /** The same times on the day on which microseconds since midnight and since 1970 are the same. */
        public Timestamp onFirstDay() {
            return new Timestamp(format, "");
        }
    }

    private static Stream<String> formats(String all) {
        return Stream.of(all.split(Pattern.quote(OR), -1));
    }

    private static int hundredYears(int arrival) {
        return arrival + YEARS_AHEAD - 99;
    }
}
