package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.history.decision.HistoryModel.Row;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** The oracle for closing. It keeps its own copy of the rows of each closed period, and knows no effects, spans or calendar of the product. */
final class ClosedBooks {
    /** First and last day, counted from 1 January 2026. */
    private static final Map<String, List<Integer>> PERIODS = new TreeMap<>(Map.of(
            "2026-01-15", List.of(14, 14),
            "2026-02-08", List.of(38, 38),
            "2026-W04", List.of(18, 24),
            "2026-W06", List.of(32, 38),
            "2026-W14", List.of(88, 94),
            "2026-01", List.of(0, 30),
            "2026-02", List.of(31, 58),
            "2026-03", List.of(59, 89),
            "2026-Q2", List.of(90, 180),
            "2026", List.of(0, 364)));

    private final Map<String, List<String>> signed = new TreeMap<>();
    private int acceptances;

    /** Closes or reopens a period, unless it is within a closed one. */
    Optional<Step> toggle(Random random, List<Row> counting) {
        String id = List.copyOf(PERIODS.keySet()).get(random.nextInt(PERIODS.size()));
        if (signed.keySet().stream()
                .anyMatch(other -> !other.equals(id) && days(id).stream().allMatch(day -> has(other, day)))) {
            return Optional.empty();
        }
        CalendarPeriod period = CalendarPeriod.parse(id).orElseThrow();
        if (signed.remove(id) != null) {
            return Optional.of(new Step.ReopenPeriod(period));
        }
        signed.put(id, rows(id, counting));
        return Optional.of(new Step.ClosePeriod(period));
    }

    /** The rows of a period differ exactly if the change revises it, and only an acceptance may. */
    void check(DatasetState state, List<Row> counting, boolean isAcceptance) {
        assertThat(state.closed()).extracting(each -> each.period().id()).containsExactlyElementsOf(signed.keySet());
        for (ClosedPeriod each : state.closed()) {
            String id = each.period().id();
            List<String> now = rows(id, counting);
            assertThat(each.passed()).isZero();
            if (isAcceptance && each.revised() == state.number()) {
                assertThat(signed.put(id, now))
                        .as("the rows of %s after an acceptance", id)
                        .isNotEqualTo(now);
                acceptances++;
            } else {
                assertThat(now).as("the rows of %s without an acceptance", id).isEqualTo(signed.get(id));
            }
        }
    }

    int acceptances() {
        return acceptances;
    }

    private static List<String> rows(String id, List<Row> counting) {
        return counting.stream()
                .filter(row -> has(id, row.day()))
                .map(Row::toString)
                .sorted()
                .toList();
    }

    private static boolean has(String id, int day) {
        return day >= days(id).get(0) && day <= days(id).get(1);
    }

    private static List<Integer> days(String id) {
        return Objects.requireNonNull(PERIODS.get(id));
    }
}
