package io.landfall.report.consolidation;

import io.landfall.contract.internal.total.Days;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.poi.ss.util.CellAddress;

/**
 * Fits heads such as "Actual for March" to the days of a report.
 *
 * @param months the length of one form's period
 * @param isAdded whether the figure with this formula is that of all these days, unlike a balance or a year to date
 */
record Heads(Days days, int months, Predicate<String> isAdded) {

    /**
     * Changes the texts of a design. If the added columns name one period of the report's year, the report's takes its place in all heads.
     * Another year is a comparison, and several periods distinguish their columns.
     *
     * @return the heads that still name a period of their own
     */
    List<String> fit(Design design) {
        return design.blocks().stream()
                .flatMap(block -> fit(design, block).stream())
                .distinct()
                .toList();
    }

    private List<String> fit(Design design, Design.Block block) {
        Map<CellAddress, String> heads =
                Sheets.rows(design.texts(), block.header(), block.lines().firstKey());
        Predicate<CellAddress> isOverAdded = at -> isAdded.test(block.figures().getOrDefault(at.getColumn(), ""));
        List<String> named = heads.entrySet().stream()
                .filter(head -> isOverAdded.test(head.getKey()))
                .map(head -> period(head.getValue()))
                .filter(period -> !period.isEmpty() && !period.matches(".*20\\d\\d.*"))
                .distinct()
                .toList();
        heads.replaceAll((at, head) -> {
            if (period(head).isEmpty()) {
                String general = general(head, months);
                return design.isUploaded() && isOverAdded.test(at) ? general(general(general, 1), 3) : general;
            }
            return named.equals(List.of(period(head))) ? PeriodText.masked(head, false) : head;
        });
        return heads.values().stream()
                .filter(head -> !period(head).isEmpty() || (PeriodText.namesPrevious(head) && !hasMonths(months)))
                .distinct()
                .toList();
    }

    /** Without the report's year; empty for "this quarter". */
    private String period(String head) {
        return PeriodText.named(head)
                .toLowerCase(Locale.ROOT)
                .replaceAll(days.last().getYear() + "( ?г\\p{L}*)?|[\\h.,]", "")
                .replaceFirst("^(квартал.?|quarter)$", "");
    }

    private String general(String head, int length) {
        return hasMonths(length) || PeriodText.namesPrevious(head) ? head : PeriodText.forSeveral(head, length);
    }

    private boolean hasMonths(int length) {
        return ChronoUnit.MONTHS.between(days.first(), days.last().plusDays(1)) == length;
    }
}
