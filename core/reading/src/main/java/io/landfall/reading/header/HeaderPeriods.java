package io.landfall.reading.header;

import io.landfall.contract.internal.columns.HeaderTimeline.Period;
import io.landfall.contract.internal.columns.HeaderTimeline.Spelling;
import io.landfall.contract.text.UntrustedText;
import io.landfall.reading.header.HeaderHistory.Field;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Divides the days of some files into periods with the same headers, and finds each header in them. */
public final class HeaderPeriods {
    /** Senders that deliver on different days would give a period for each file. */
    private static final int MAX_PERIODS = 30;

    private static final int EXAMPLES = 3;
    private static final int MAX_LENGTH = 40;

    private final List<Set<String>> layouts = new ArrayList<>();
    private final List<Run> runs;

    /** The header of a file, and whether the file waits because of it. */
    public record Dated(LocalDate day, boolean waits, List<Field> fields) {}

    private record Run(Period period, Set<Integer> layouts) {
        Run and(Run later) {
            Set<Integer> both = new HashSet<>(layouts);
            both.addAll(later.layouts);
            return new Run(
                    new Period(period.first(), later.period.last(), period.waiting() + later.period.waiting()), both);
        }

        boolean isLike(Run other) {
            return layouts.equals(other.layouts) && (period.waiting() > 0) == (other.period.waiting() > 0);
        }
    }

    /** Takes files in any order. */
    public HeaderPeriods(List<Dated> files) {
        Map<LocalDate, Run> days = new TreeMap<>();
        for (Dated file : files) {
            Set<String> layout = file.fields().stream().map(Field::header).collect(Collectors.toSet());
            if (!layouts.contains(layout)) {
                layouts.add(layout);
            }
            Period day = new Period(file.day(), file.day(), file.waits() ? 1 : 0);
            days.merge(file.day(), new Run(day, Set.of(layouts.indexOf(layout))), Run::and);
        }
        List<Run> exact = joined(List.copyOf(days.values()), 1);
        runs = joined(exact, (exact.size() + MAX_PERIODS - 1) / MAX_PERIODS);
    }

    /** Makes one of every {@code step} runs, and then of neighbours that are alike. */
    private static List<Run> joined(List<Run> runs, int step) {
        List<Run> joined = new ArrayList<>();
        for (int from = 0; from < runs.size(); from += step) {
            Run next = runs.subList(from, Math.min(from + step, runs.size())).stream()
                    .reduce(Run::and)
                    .orElseThrow();
            int last = joined.size() - 1;
            if (last >= 0 && joined.get(last).isLike(next)) {
                joined.set(last, joined.get(last).and(next));
            } else {
                joined.add(next);
            }
        }
        return joined;
    }

    /** The oldest first. */
    public List<Period> periods() {
        return runs.stream().map(Run::period).toList();
    }

    public Spelling spelling(Field field, String column, boolean isOpen) {
        List<Integer> having = IntStream.range(0, layouts.size())
                .filter(layout -> layouts.get(layout).contains(field.header()))
                .boxed()
                .toList();
        return new Spelling(
                field.header(),
                column,
                isOpen,
                IntStream.range(0, runs.size())
                        .filter(run -> !Collections.disjoint(runs.get(run).layouts(), having))
                        .boxed()
                        .toList(),
                having,
                field.values().stream()
                        .filter(value -> !value.isBlank())
                        .distinct()
                        .limit(EXAMPLES)
                        .map(value -> UntrustedText.line(value, MAX_LENGTH))
                        .toList());
    }
}
