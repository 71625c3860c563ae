package io.landfall.contract.dataset;

import java.time.DateTimeException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalField;
import java.time.temporal.TemporalUnit;
import java.time.temporal.ValueRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A month or day of the week that is written as a name. A formatter allows only one text for each value, so each
 * spelling gets its own value here; {@link #resolve} maps it to the month or day.
 *
 * @param field {@link ChronoField#MONTH_OF_YEAR} or {@link ChronoField#DAY_OF_WEEK}
 */
record NamedDateField(ChronoField field) implements TemporalField {

    /**
     * The texts of all values.
     *
     * @param dots whether abbreviations may end with a dot; false if the pattern has a dot after the name
     */
    Map<Long, String> texts(DateLanguage language, boolean dots) {
        Map<Long, String> texts = new HashMap<>();
        List<List<String>> names = language.names(field);
        for (int i = 0; i < names.size(); i++) {
            long value = i;
            for (String spelling : names.get(i)) {
                boolean dotted = spelling.endsWith(".");
                texts.put(value, dotted ? spelling.substring(0, spelling.length() - 1) : spelling);
                value += names.size();
                if (dotted && dots) {
                    texts.put(value, spelling);
                    value += names.size();
                }
            }
        }
        return texts;
    }

    @Override
    public @Nullable TemporalAccessor resolve(
            Map<TemporalField, Long> fieldValues, TemporalAccessor partialTemporal, ResolverStyle resolverStyle) {
        long value = Math.floorMod(
                        Objects.requireNonNull(fieldValues.remove(this)),
                        field.range().getMaximum())
                + 1;
        Long other = fieldValues.put(field, value);
        if (other != null && other != value) {
            throw new DateTimeException(field + " is " + value + " by its name, and " + other);
        }
        return null;
    }

    @Override
    public long getFrom(TemporalAccessor temporal) {
        return field.getFrom(temporal) - 1;
    }

    @Override
    public boolean isSupportedBy(TemporalAccessor temporal) {
        return field.isSupportedBy(temporal);
    }

    @Override
    public <R extends Temporal> R adjustInto(R temporal, long newValue) {
        return field.adjustInto(temporal, Math.floorMod(newValue, field.range().getMaximum()) + 1);
    }

    @Override
    public ValueRange range() {
        return ValueRange.of(0, Long.MAX_VALUE);
    }

    @Override
    public ValueRange rangeRefinedBy(TemporalAccessor temporal) {
        return range();
    }

    @Override
    public TemporalUnit getBaseUnit() {
        return field.getBaseUnit();
    }

    @Override
    public TemporalUnit getRangeUnit() {
        return field.getRangeUnit();
    }

    @Override
    public boolean isDateBased() {
        return true;
    }

    @Override
    public boolean isTimeBased() {
        return false;
    }
}
