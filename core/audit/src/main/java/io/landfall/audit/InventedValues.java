package io.landfall.audit;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.record.Row;
import io.landfall.format.value.WrittenDate;
import io.landfall.format.value.WrittenNumber;
import io.landfall.format.value.WrittenTime;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the stored values of one field with their cells, row by row, and finds those that are invented. */
final class InventedValues {

    private final int field;
    private final Field column;
    private final List<Long> changed = new ArrayList<>();
    private final List<Long> filled = new ArrayList<>();

    /** The orders of day, month and year that give all stored dates so far. */
    private final Set<DateOrder> orders = EnumSet.allOf(DateOrder.class);

    private final List<Long> ordering = new ArrayList<>();
    private String decimal = "";
    private Optional<Row> written = Optional.empty();
    private Optional<ReadRows.Values> above = Optional.empty();
    private boolean isAfterWritten;
    private int heads;
    private int headsOfBlanks;
    private int repeats;
    private int unfilled;
    private boolean hasWrittenDates;

    /** The lines of date cells whose day and month are swapped. */
    private final List<Long> swapped = new ArrayList<>();

    private boolean isFilledOtherwise;

    InventedValues(int field, Field column) {
        this.field = field;
        this.column = column;
    }

    /** The separator by which the stored numbers were read. Without any sign of it, {@code 1,200} has a mark of thousands. */
    String decimal(String text) {
        return !decimal.isEmpty() ? decimal : text.contains(",") ? "." : ",";
    }

    /** Takes the next stored row. Its values are known only near the start. */
    void add(Row row, boolean isStored, Optional<ReadRows.Values> values) {
        if (!row.isBlank(field)) {
            heads++;
            repeats += values.isPresent()
                            && isAfterWritten
                            && written.orElseThrow().text(field).equals(row.text(field))
                    ? 1
                    : 0;
            written = Optional.of(row);
            above = values;
            isAfterWritten = true;
            if (isStored && values.isPresent() && !isIn(row, values.get())) {
                changed.add(row.line());
            }
            return;
        }
        if (isStored) {
            filled.add(row.line());
            headsOfBlanks += isAfterWritten ? 1 : 0;
            isFilledOtherwise |= values.isPresent()
                    && !above.filter(head -> areEqual(head, values.get())).isPresent();
        }
        unfilled += !isStored && written.isPresent() ? 1 : 0;
        isAfterWritten = false;
    }

    private boolean areEqual(ReadRows.Values one, ReadRows.Values other) {
        return Double.compare(one.numbers()[field], other.numbers()[field]) == 0
                && one.texts()[field].equals(other.texts()[field]);
    }

    private boolean isIn(Row row, ReadRows.Values values) {
        return switch (column.type()) {
            case FIGURE -> isNumberIn(row, values.numbers()[field]);
            case DATE -> isDateIn(row, values.numbers()[field]);
            case TEXT -> isTextIn(row, values.texts()[field]);
            case UNREAD -> true;
        };
    }

    /** Another column or a side of an account may give the sign, and a column of percents has one scale. */
    private boolean isNumberIn(Row row, double stored) {
        if (row.plainNumber(field) == stored) {
            return true;
        }
        Optional<WrittenNumber> number = Cells.number(row, field);
        for (String separator : List.of(".", ",")) {
            double cell = Math.abs(number.flatMap(each -> each.value(separator))
                    .map(BigDecimal::doubleValue)
                    .orElse(Double.NaN));
            boolean isPercent = number.filter(WrittenNumber::isPercent).isPresent()
                    || !row.type(field).isWritten();
            if (isRounded(cell, stored)
                    || (isPercent && (isRounded(cell * 100, stored) || isRounded(cell / 100, stored)))) {
                WrittenNumber read = number.orElseThrow();
                if (row.type(field).isWritten() && !read.withPoint().equals(read.withComma())) {
                    decimal = read.isAmbiguous() ? separator : read.withPoint().isEmpty() ? "," : ".";
                }
                return true;
            }
        }
        // The further rows of a merged amount have 0, and a contract may declare spellings that are unknown here.
        return number.isEmpty() || (stored == 0 && row.isOfSheet());
    }

    private static boolean isRounded(double cell, double stored) {
        double off = Math.abs(cell - Math.abs(stored));
        return off <= 1e-9 * cell || off <= 0.00501;
    }

    /** A zone may move a time to the next day. */
    private boolean isDateIn(Row row, double stored) {
        Optional<WrittenTime> time = WrittenTime.of(row.text(field));
        Optional<WrittenDate> date = time.flatMap(WrittenTime::date);
        if (date.isEmpty()) {
            return true;
        }
        LocalDate day = LocalDate.ofEpochDay((long) stored);
        int slack = time.get().clockPattern().isEmpty() ? 0 : 1;
        List<DateOrder> fitting = Stream.of(DateOrder.values())
                .filter(order -> date.get()
                        .day(order, day.getYear() - 50)
                        .filter(own -> Math.abs(own.toEpochDay() - day.toEpochDay()) <= slack)
                        .isPresent())
                .toList();
        if (!fitting.isEmpty() && Collections.disjoint(orders, fitting)) {
            // Either this date or those that have set the order are wrong.
            changed.addAll(ordering);
            ordering.clear();
            return false;
        }
        if (!fitting.isEmpty() && orders.retainAll(fitting)) {
            ordering.add(row.line());
        }
        hasWrittenDates |= row.type(field).isWritten();
        return !fitting.isEmpty()
                || (row.type(field).isTime() && isSwapped(date.get(), day) && swapped.add(row.line()));
    }

    private static boolean isSwapped(WrittenDate cell, LocalDate stored) {
        return cell.day(DateOrder.YMD)
                .filter(day ->
                        day.getDayOfMonth() == stored.getMonthValue() && day.getMonthValue() == stored.getDayOfMonth())
                .isPresent();
    }

    /** Lines that continue a text are added to it, a sheet's numbers and dates are spelled anew, and a form's line gets its declared name. */
    private boolean isTextIn(Row row, String stored) {
        return !row.type(field).isWritten()
                || stored.isEmpty()
                || stored.equals(row.text(field))
                || Cells.key(stored).contains(Cells.key(row.text(field)))
                || column.renamedLines().stream()
                        .anyMatch(line -> Cells.key(line).contains(Cells.key(stored)));
    }

    List<Finding> findings(boolean mayFill) {
        List<Finding> findings = new ArrayList<>();
        List<Long> wrong = new ArrayList<>(changed);
        // A spreadsheet that read the days up to 12 in the wrong order has left the other dates as texts.
        wrong.addAll(hasWrittenDates ? List.of() : swapped);
        if (!wrong.isEmpty()) {
            findings.add(invented(
                    wrong,
                    Message.of("audit.changed")
                            .with("column", Cells.shown(column.name()))
                            .with("lines", Cells.lines(wrong))));
        }
        if (!filled.isEmpty() && !mayFill && !isWrittenOnce()) {
            findings.add(invented(
                    filled,
                    Message.of("audit.filled")
                            .with("column", Cells.shown(column.name()))
                            .with("count", filled.size())
                            .with("lines", Cells.lines(filled))));
        }
        return findings;
    }

    private static Finding invented(List<Long> lines, Message text) {
        return new Finding(Finding.Kind.INVENTED, lines.stream().sorted().toList(), text);
    }

    /**
     * Whether the file names each group only in its first row. It then hardly writes one value twice in a row. Where most values have only
     * their own row, they identify it; but a date may well have one row.
     */
    private boolean isWrittenOnce() {
        boolean headsGroups = (3 * headsOfBlanks > heads && filled.size() > 1) || column.type() == Field.Type.DATE;
        return !isFilledOtherwise
                && 4 * repeats <= heads
                && unfilled <= filled.size()
                && headsGroups
                && column.amount() < 0;
    }
}
