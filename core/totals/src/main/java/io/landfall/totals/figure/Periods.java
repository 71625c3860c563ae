package io.landfall.totals.figure;

import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.RunDate;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Which days the cells of a dataset are about, so that datasets with periods of different lengths can be matched. */
final class Periods {
    private static final Pattern YEAR = Pattern.compile("(?<!\\d)20\\d\\d(?!\\d)");
    private static final Pattern PART_OF_YEAR =
            Pattern.compile("(?iu)(?<!\\d)(20\\d\\d[-_. ]?(0[1-9]|1[012])|(0[1-9]|1[012])[-_. ]20\\d\\d)(?!\\d)"
                    + "|(?<!\\p{L})(q[1-4]|jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?"
                    + "|oct(ober)?|(nov|dec)(ember)?|кв|квартал|марта?|ма[йя]|августа?"
                    + "|(январ|феврал|апрел|июн|июл|сентябр|октябр|ноябр|декабр)[ья])(?!\\p{L})");

    private Periods() {}

    /** The period of a day, for one of {@link ReportPlan#TIMES}. */
    static Days of(LocalDate day, String group) {
        return switch (group) {
            case "_day" -> new Days(day, day);
            case "_week" -> new Days(day.with(DayOfWeek.MONDAY), day.with(DayOfWeek.SUNDAY));
            case "_month" -> months(day, 1);
            case "_quarter" -> months(day, 3);
            default -> months(day, 12);
        };
    }

    private static Days months(LocalDate day, int length) {
        LocalDate first = day.withDayOfMonth(1).minusMonths((day.getMonthValue() - 1) % length);
        return new Days(first, first.plusMonths(length).minusDays(1));
    }

    /** A form is about its whole period. Rows without a date are about the years that their file's name has, or else about all days. */
    static Days covered(Cell cell, TotalRules rules, int minMonths) {
        int months = Math.max(minMonths, rules.form().map(FixedForm::months).orElse(0));
        if (cell.day().isPresent()) {
            LocalDate day = cell.day().get();
            if (months > 1 && day.getDayOfMonth() == day.lengthOfMonth()) { // a financial year may end in any month
                return new Days(day.plusDays(1).minusMonths(months), day);
            }
            return months == 0 ? of(day, "_day") : months(day, months);
        }
        return years(cell.file());
    }

    /** Whether some cells are of yearly forms, and of more than one year. */
    static boolean areSeveralYears(List<Cell> cells, TotalRules rules) {
        return rules.form().filter(form -> form.months() == 12).isPresent()
                && cells.stream()
                                .map(cell -> covered(cell, rules, 0))
                                .distinct()
                                .count()
                        > 1;
    }

    private static Days years(DatasetRows.File file) {
        List<Integer> years = YEAR.matcher(file.name())
                .results()
                .map(MatchResult::group)
                .map(Integer::valueOf)
                .toList();
        return years.isEmpty()
                ? Days.ALL
                : new Days(LocalDate.of(Collections.min(years), 1, 1), LocalDate.of(Collections.max(years), 12, 31));
    }

    /** A file without dates that may be about other days: its name has several years or a part of one, or is one of a numbered series. */
    static Optional<String> unclear(List<Cell> cells, Days days) {
        List<DatasetRows.File> cut = cells.stream()
                .filter(cell -> cell.day().isEmpty())
                .map(Cell::file)
                .distinct()
                .filter(file -> !shared(years(file), days).equals(years(file)))
                .sorted(Comparator.comparing(DatasetRows.File::name))
                .toList();
        Set<List<Object>> series = new HashSet<>();
        for (DatasetRows.File file : cut) {
            Days years = years(file);
            if ((!years.equals(Days.ALL)
                            && years.first().getYear() != years.last().getYear())
                    || PART_OF_YEAR.matcher(file.name()).find()
                    || !series.add(List.of(file.sender(), years, file.name().replaceAll("\\d", "")))) {
                return Optional.of(file.name());
            }
        }
        return Optional.empty();
    }

    /** The whole months of some cells; undated ones count only if there are no others. */
    static Days around(List<Cell> cells, TotalRules rules) {
        boolean hasDays = cells.stream().anyMatch(cell -> cell.day().isPresent());
        return cells.stream()
                .filter(cell -> cell.day().isPresent() == hasDays)
                .map(cell -> covered(cell, rules, 1))
                .reduce((one, other) -> new Days(
                        Collections.min(List.of(one.first(), other.first())),
                        Collections.max(List.of(one.last(), other.last()))))
                .orElse(Days.ALL);
    }

    static Days shared(Days one, Days other) {
        return new Days(
                Collections.max(List.of(one.first(), other.first())),
                Collections.min(List.of(one.last(), other.last())));
    }

    static boolean overlap(Days one, Days other) {
        return !one.first().isAfter(other.last()) && !other.first().isAfter(one.last());
    }

    /** As in reports, a file whose rows have no dates takes the date of its run, or, for a table, the day of processing. */
    static boolean isWithin(DatasetRows.File file, TotalRules rules, Days days) {
        return Recording.of(rules.contract()).isPresent()
                ? days.hasRun(RunDate.of(file.parameters()))
                : days.contains(file.sealedAt().atOffset(ZoneOffset.UTC).toLocalDate());
    }
}
