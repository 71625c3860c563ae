package io.landfall.reading.spelling;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.WrittenTime;
import java.util.EnumSet;
import java.util.IntSummaryStatistics;
import java.util.Optional;
import java.util.Set;

/** What the types of its cells show of a column of a sheet. */
public final class TypedEvidence {

    /** Dates that are all looked at; of the others every so many. */
    private static final int EXAMINED = 1_024;

    private final Set<CellType> types = EnumSet.noneOf(CellType.class);
    private final IntSummaryStatistics years = new IntSummaryStatistics();
    private final IntSummaryStatistics serialYears = new IntSummaryStatistics();
    private CellType previous = CellType.UNKNOWN;
    private long dates;

    public void add(Row row, int field, CellType type) {
        if (type == CellType.UNKNOWN) {
            return;
        }
        if (type != previous) {
            types.add(type);
            previous = type;
        }
        if ((type == CellType.DATE || type == CellType.TIMESTAMP) && (++dates < EXAMINED || dates % EXAMINED == 0)) {
            years.accept(Integer.parseInt(row.text(field), 0, 4, 10));
        }
    }

    /** Adds what a text or a plain number may be: a date, or the serial number of one. */
    public void addWritten(String text, Optional<WrittenTime> time) {
        if (types.isEmpty()) {
            return;
        }
        time.flatMap(WrittenTime::date)
                .flatMap(date -> date.day(DateOrder.DMY))
                .ifPresent(day -> years.accept(day.getYear()));
        if (SpelledValue.isSerial(text)) {
            serialYears.accept(1900 + (int) (Integer.parseInt(text, 0, 5, 10) / 365.25));
        }
    }

    /** Adds the same column of another table. */
    public void add(TypedEvidence other) {
        types.addAll(other.types);
        years.combine(other.years);
        serialYears.combine(other.serialYears);
    }

    public boolean has(CellType type) {
        return types.contains(type);
    }

    public boolean isAll(CellType type) {
        return types.equals(Set.of(type));
    }

    public boolean hasTimes() {
        return types.stream().anyMatch(CellType::isTime);
    }

    /** How many numbers are days near the dates of the column, in either calendar; 0 if any is not. */
    public long serials() {
        return hasSerialsAmongDates() ? serialYears.getCount() : 0;
    }

    boolean hasSerialsAmongDates() {
        return years.getCount() > 0
                && serialYears.getMin() >= years.getMin() - 5
                && serialYears.getMax() <= years.getMax() + 1;
    }
}
