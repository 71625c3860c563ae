package io.landfall.reading.spelling;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.value.WrittenDate;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.row.CellKind;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What the date in a file's path says about the order of day and month. Only the column that dates a row must agree with a path. */
public final class PathOrder {
    private static final List<DateOrder> ORDERS = List.of(DateOrder.DMY, DateOrder.MDY);
    private static final int DATE_LENGTH = 10;

    private final Predicate<LocalDate> named;
    private final int column;
    private final Optional<DateOrder> declared;
    private boolean isSettled;
    private String previous = "";

    /** Screens the rows of one file that is written as declared. */
    public PathOrder(DatasetContract contract, Predicate<LocalDate> named) {
        this.named = named;
        Optional<Column> dating = column(contract);
        this.column = dating.map(time -> contract.indexOf(time.name())).orElse(-1);
        this.declared = dating.flatMap(time -> DayOrder.numbered(time.type()).findFirst())
                .flatMap(DayOrder::ofFormat);
        this.isSettled = declared.isEmpty();
    }

    static Optional<Column> column(DatasetContract contract) {
        return contract.columns().stream()
                .filter(each -> contract.grows() && CellKind.of(each.type()) == CellKind.TIME)
                .filter(each ->
                        contract.overview().time().map(each.name()::equals).orElse(true))
                .findFirst()
                .filter(contract.reading()::hasField);
    }

    /** The only order that puts all dates into the period of the path. Dots mean the day first, whatever the path is. */
    static Optional<DateOrder> of(TimeEvidence dates, Predicate<LocalDate> named) {
        return dates.hasDots() ? Optional.empty() : dates.orderWithin(ORDERS, named);
    }

    /** The index of the column whose dates are still needed, or -1. Mostly one date is enough. */
    public int openColumn() {
        return isSettled ? -1 : column;
    }

    /** Whether the next date of that column fits the path only in the other order. */
    public boolean contradicts(String text) {
        if (text.equals(previous) || text.regionMatches(0, previous, 0, DATE_LENGTH)) {
            return false;
        }
        previous = text;
        Optional<WrittenDate> date = WrittenTime.of(text).flatMap(WrittenTime::date);
        List<DateOrder> fitting = ORDERS.stream()
                .filter(order -> date.flatMap(written -> written.day(order))
                        .filter(named)
                        .isPresent())
                .toList();
        isSettled = fitting.size() < ORDERS.size();
        return fitting.size() == 1 && !declared.equals(Optional.of(fitting.get(0)));
    }
}
