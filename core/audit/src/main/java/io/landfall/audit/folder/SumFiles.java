package io.landfall.audit.folder;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.IsoFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the files that add up others, as a head office's table does beside those of its branches, or a year's beside its months. Such a
 * file repeats no row, so only its total shows it.
 *
 * <p>Any total is the sum of some files by chance. So a file is compared only with all other files of a group that it belongs to: the
 * folder, its year, quarter, month or day, each also for its sender alone.
 */
public final class SumFiles {
    /** Fees of 1,200 and 1,300 beside one of 2,500 are chance. */
    private static final int MIN_DIGITS = 3;

    private static final List<Function<LocalDate, Object>> PERIODS = List.of(
            day -> day,
            YearMonth::from,
            day -> List.of(day.getYear(), day.get(IsoFields.QUARTER_OF_YEAR)),
            LocalDate::getYear);

    private SumFiles() {}

    /**
     * A file all of whose rows count.
     *
     * @param day its date, or the last one of its rows
     */
    public record Total(String id, String sender, Optional<LocalDate> day, BigDecimal amount) {}

    /**
     * For the id of each such file, the files that it adds up.
     *
     * @param areSnapshots whether only the files of one day are added to each other
     */
    public static Map<String, List<Total>> find(List<Total> files, boolean areSnapshots) {
        Map<String, List<Total>> found = new HashMap<>();
        for (Function<LocalDate, Object> period : areSnapshots ? PERIODS.subList(0, 1) : PERIODS) {
            search(files, file -> file.day().map(period), found);
        }
        if (!areSnapshots) {
            search(files, any -> "", found);
        }
        return found;
    }

    private static void search(List<Total> files, Function<Total, Object> period, Map<String, List<Total>> found) {
        for (boolean isOfSender : List.of(true, false)) {
            files.stream()
                    .filter(file -> file.amount().signum() != 0)
                    .collect(
                            Collectors.groupingBy(file -> List.of(period.apply(file), isOfSender ? file.sender() : "")))
                    .values()
                    .forEach(group -> searchGroup(group, found));
        }
    }

    /** Sums that are already known are no parts, so that a year is found beside its quarters and their months. */
    private static void searchGroup(List<Total> group, Map<String, List<Total>> found) {
        List<Total> open =
                group.stream().filter(file -> !found.containsKey(file.id())).toList();
        BigDecimal all = open.stream().map(Total::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        open.stream()
                .filter(file -> open.size() > 2
                        && file.amount().stripTrailingZeros().precision() >= MIN_DIGITS
                        && file.amount().add(file.amount()).compareTo(all) == 0)
                .findFirst()
                .ifPresent(sum -> found.put(
                        sum.id(),
                        open.stream().filter(file -> !file.equals(sum)).toList()));
    }
}
