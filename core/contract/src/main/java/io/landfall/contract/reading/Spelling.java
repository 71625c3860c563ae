package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Optional;

/**
 * How a column of one file writes its values. Besides this, every usual spelling is read that has only one meaning.
 *
 * @param decimal the decimal separator; empty if it is not known
 * @param order of the numbers in a date
 * @param format patterns of dates and times in place of the declared ones; empty if those hold
 * @param currency ISO code of the currency that amounts may name, or else the unit that may follow a number; empty if there is none
 * @param missing the texts that are read as a missing value
 * @param conversion of numbers that the file has in another unit
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Spelling(
        @JsonSetter(nulls = Nulls.AS_EMPTY) String decimal,
        Optional<DateOrder> order,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String format,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String currency,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> missing,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Trait> traits,
        Optional<Conversion> conversion) {
    public Spelling {
        missing = List.copyOf(missing);
        traits = List.copyOf(traits);
    }

    /** Of values in the unit of their column. */
    public Spelling(
            String decimal,
            Optional<DateOrder> order,
            String format,
            String currency,
            List<String> missing,
            List<Trait> traits) {
        this(decimal, order, format, currency, missing, traits, Optional.empty());
    }

    /** The same spelling of numbers in another unit. */
    public Spelling with(Conversion toColumn) {
        return new Spelling(decimal, order, format, currency, missing, traits, Optional.of(toColumn));
    }

    /** Orders of day, month and year. */
    public enum DateOrder {
        DMY,
        MDY,
        YMD
    }

    /** What else there is to know. */
    public enum Trait {
        /** Spaces around a text are no part of it. */
        PADDED,
        /** {@code 12 %} is 12. */
        PERCENT_POINTS,
        /** {@code 12 %} is 0.12. */
        PERCENT_FRACTION,
        /** A decimal that a program printed from a binary number, such as 8764.629999999999, has 15 digits. */
        BINARY_NOISE,
        /** Dates are numbers of days, as spreadsheets count them. */
        SERIAL_DATES,
        /** The format begins with ISO 8601, in which the date cells of a sheet are passed on. */
        ISO_CELLS,
        /** Footnote marks beside a number are no part of it. */
        FOOTNOTES,
        /** Amounts name their side of an account, and debits are negative. */
        SIDES,
        /** Marks of statistics beside a number, as in {@code 1,234E} and {@code 56 \1}, are no part of it. */
        FLAGS,
        /** Another sign stands before the cents, as in {@code 12=50}. */
        CENTS,
        /** A unit follows the number, as in {@code 5 h}. */
        UNITS,
        /** The time may stand before the date, and a weekday or a dot after it. */
        RARE_TIMES,
        /** A remark after a date is no part of it. */
        REMARKS,
        /** Day and month are swapped in the date cells of a sheet, so the format begins with {@code yyyy-dd-MM}. */
        SWAPPED_CELLS
    }

    /** A spelling that needs no decision on numbers and dates. */
    public static Spelling of(List<String> missing, List<Trait> traits) {
        return new Spelling("", Optional.empty(), "", "", missing, traits);
    }
}
