package io.landfall.drafting.total;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.drafting.sample.FileSample;
import io.landfall.format.record.Row;
import io.landfall.format.value.Periods;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.row.CellKind;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What successive files show about a column with the year so far. Each file has one date, in its name or in its rows. */
final class YearToDateSigns {
    private final List<Step> steps = new ArrayList<>();

    private record Dated(FileSample file, LocalDate day) {
        FileSample.Table table() {
            return file.tables().get(0);
        }

        /** Names without a date mostly have a running number. */
        String series() {
            return file.dateOfPath().isPresent() ? file.series() : file.series().replaceAll("\\d+", "");
        }
    }

    /** Two files of one series that follow each other. */
    private record Step(Dated earlier, Dated later) {
        boolean isInOneYear() {
            return earlier.day.getYear() == later.day.getYear();
        }
    }

    YearToDateSigns(List<FileSample> files) {
        files.stream()
                .flatMap(file -> file.dateOfPath().or(() -> dateOfRows(file)).map(day -> new Dated(file, day)).stream())
                .sorted(Comparator.comparing(Dated::day))
                .collect(Collectors.groupingBy(Dated::series))
                .values()
                .forEach(series -> IntStream.range(1, series.size())
                        .mapToObj(at -> new Step(series.get(at - 1), series.get(at)))
                        .filter(step -> !step.earlier.day.equals(step.later.day))
                        .forEach(steps::add));
    }

    private static Optional<LocalDate> dateOfRows(FileSample file) {
        return file.tables().get(0).rows().head().stream()
                .limit(1)
                .flatMap(row -> row.texts().stream())
                .flatMap(text -> WrittenTime.of(text).flatMap(WrittenTime::date).stream())
                .flatMap(date -> Stream.of(DateOrder.YMD, DateOrder.DMY, DateOrder.MDY)
                        .flatMap(order -> date.day(order).stream()))
                .findFirst();
    }

    /**
     * Whether it may begin on each 1 January. It does not if it drops by half within a year, as in a fiscal year, or if it grows on into
     * an earlier month of the next year.
     */
    boolean followsCalendarYears(ToDoubleFunction<FileSample.Table> size) {
        return steps.stream().allMatch(step -> {
            double before = size.applyAsDouble(step.earlier.table());
            double after = size.applyAsDouble(step.later.table());
            if (before == 0 || after == 0) {
                return true;
            }
            return step.isInOneYear()
                    ? 2 * after > before
                    : after < before || 2 * step.later.day.getMonthValue() > step.earlier.day.getMonthValue();
        });
    }

    /** Whether each file still lists the items of its year. Otherwise the last one lacks what those who left have had. */
    boolean keepsItems() {
        return steps.stream().filter(Step::isInOneYear).allMatch(step -> {
            FileSample.Table earlier = step.earlier.table();
            FileSample.Table later = step.later.table();
            return !earlier.rows().isWhole()
                    || !later.rows().isWhole()
                    || items(later).containsAll(items(earlier));
        });
    }

    private static Set<String> items(FileSample.Table table) {
        return table.rows().head().stream().map(YearToDateSigns::name).collect(Collectors.toSet());
    }

    private static String name(Row row) {
        return IntStream.range(0, row.size())
                .filter(field -> CellKind.of(row, field) == CellKind.TEXT)
                .mapToObj(row::text)
                .filter(text -> !Periods.isPeriod(text))
                .findFirst()
                .orElse("");
    }
}
