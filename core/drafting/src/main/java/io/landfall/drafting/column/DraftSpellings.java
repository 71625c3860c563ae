package io.landfall.drafting.column;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.WrittenDate;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.spelling.DayOrder;
import io.landfall.reading.spelling.DecimalSign;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides the decimal separator and the order of day and month for each field. Where a file leaves one open, the date in its path
 * decides, or else the same column of other files in the same notation, or else a person.
 */
final class DraftSpellings {
    private static final int MAX_DATES = 50;

    private final DraftHeaders headers;
    private final Map<List<Object>, Set<String>> signs = new HashMap<>();
    private final Map<List<Object>, Set<DateOrder>> orders = new HashMap<>();

    /** A decision about one field. */
    private interface Open {
        void decide(Decisions decisions, boolean byOthers) throws UnreadableFileException;
    }

    private DraftSpellings(DraftHeaders headers) {
        this.headers = headers;
    }

    static void decide(List<FileSample> files, DraftHeaders headers, Decisions decisions)
            throws UnreadableFileException {
        DraftSpellings spellings = new DraftSpellings(headers);
        List<Open> open = new ArrayList<>();
        Decisions waits = new Decisions(Map.of(), Decisions.Asker.WAIT);
        for (FileSample file : files) {
            for (FileSample.Table table : file.tables()) {
                for (Open field : spellings.fields(file, table)) {
                    try {
                        field.decide(waits, false);
                    } catch (UnreadableFileException question) {
                        open.add(field);
                    }
                }
            }
        }
        for (Open field : open) {
            field.decide(decisions, true);
        }
    }

    private List<Open> fields(FileSample file, FileSample.Table table) {
        List<ColumnProfile> numbers = ColumnTypes.ofKind(table.columns(), CellKind.NUMBER);
        List<ColumnProfile> times = ColumnTypes.ofKind(table.columns(), CellKind.TIME);
        return Stream.concat(
                        numbers.stream().map(column -> sign(table, column, numbers)),
                        times.stream().map(column -> order(file, table, column, times)))
                .toList();
    }

    private Open sign(FileSample.Table table, ColumnProfile column, List<ColumnProfile> numbers) {
        char delimiter = table.found().dialect().delimiter();
        Set<String> shown = signs.computeIfAbsent(
                List.of(headers.keyOf(column), table.found().format(), delimiter), any -> new HashSet<>());
        return (decisions, byOthers) -> {
            if (!column.numbers.decimal().isEmpty()) {
                shown.add(column.numbers.decimal());
            }
            column.decimal = column.numbers.ambiguous().isEmpty()
                    ? column.numbers.decimal()
                    : new DecimalSign(
                                    numbers.stream().map(each -> each.numbers).toList(),
                                    delimiter != ';',
                                    "",
                                    decisions)
                            .of(
                                    column.numbers,
                                    column.header,
                                    byOthers ? only(shown).orElse("") : "");
        };
    }

    private Open order(FileSample file, FileSample.Table table, ColumnProfile column, List<ColumnProfile> times) {
        boolean hasDots = column.times.examples().stream()
                .flatMap(example -> example.time().date().stream())
                .anyMatch(date -> date.template().contains("."));
        Set<DateOrder> shown = orders.computeIfAbsent(List.of(headers.keyOf(column), hasDots), any -> new HashSet<>());
        return (decisions, byOthers) -> {
            Optional<DateOrder> order = new DayOrder(
                            times.stream().map(each -> each.times).toList(), "", decisions)
                    .of(
                            column.times,
                            column.header,
                            byOthers ? only(shown) : file.dateOfPath().flatMap(day -> nearest(day, table, column)));
            order.filter(any -> !byOthers).ifPresent(shown::add);
            column.order = order.orElse(DateOrder.DMY);
        };
    }

    /** The one order in which all first dates lie in the month of the path. */
    private static Optional<DateOrder> nearest(LocalDate ofPath, FileSample.Table table, ColumnProfile column) {
        if (column.field < 0
                || column.times.examples().stream()
                        .flatMap(example -> example.time().date().stream())
                        .allMatch(date -> date.fixed().isPresent())) {
            return Optional.empty();
        }
        List<WrittenDate> dates = table.rows().head().stream()
                .map(row -> row.text(column.field))
                .distinct()
                .limit(MAX_DATES)
                .flatMap(text -> WrittenTime.of(text).flatMap(WrittenTime::date).stream())
                .toList();
        return only(Set.copyOf(Stream.of(DateOrder.DMY, DateOrder.MDY)
                .filter(order -> dates.stream()
                        .allMatch(date -> date.day(order)
                                .filter(day -> YearMonth.from(day).equals(YearMonth.from(ofPath)))
                                .isPresent()))
                .toList()));
    }

    private static <T> Optional<T> only(Set<T> all) {
        return all.stream().findFirst().filter(any -> all.size() == 1);
    }
}
