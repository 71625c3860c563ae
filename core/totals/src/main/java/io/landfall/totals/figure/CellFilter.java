package io.landfall.totals.figure;

import io.landfall.contract.form.saved.ReportPlan;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a report's filter from multiplying the cells. The rows that it leaves out still decide which time is a sender's last one, so
 * they are read, but without their groups. All values that it does not list share one key, unless the report shows them.
 *
 * @param isGroup whether the report also groups by the filter's column
 */
record CellFilter(ReportPlan.Filter filter, boolean isGroup) {

    /** The SQL for the key of a column that only groups or this filter need. */
    String key(RowTerm column, DatasetRows rows) {
        String value = column.sql(rows);
        if (!column.equals(RowTerm.text(filter.column()))) {
            return "CASE WHEN %s%s THEN %s END".formatted(filter.excludes() ? "NOT " : "", isListed(rows), value);
        }
        return showsUnlisted()
                ? value
                : "CASE WHEN %s THEN %s ELSE '%s' END".formatted(isListed(rows), value, unlisted());
    }

    /** Equal for the senders that the filter does not distinguish. */
    String senderKey(String sender) {
        return isOfSenders() && filter.values().contains(sender) ? sender : unlisted();
    }

    private boolean showsUnlisted() {
        return isGroup && filter.excludes();
    }

    /** Longer than each listed value. */
    private String unlisted() {
        return "*".repeat(String.join("", filter.values()).length() + 1);
    }

    private boolean isOfSenders() {
        return filter.column().equals(FigureTable.SENDER);
    }

    private String isListed(DatasetRows rows) {
        if (isOfSenders()) {
            return isAmong(
                    "_file",
                    rows.files().entrySet().stream()
                            .filter(file ->
                                    filter.values().contains(file.getValue().sender()))
                            .map(file -> "'" + file.getKey() + "'"));
        }
        return isAmong(
                "coalesce(" + rows.text(filter.column()) + ", '')",
                filter.values().stream()
                        .map(value -> rows.literal(HexFormat.of().formatHex(value.getBytes(StandardCharsets.UTF_8)))));
    }

    private static String isAmong(String term, Stream<String> literals) {
        String list = literals.collect(Collectors.joining(", "));
        return list.isEmpty() ? "false" : term + " IN (" + list + ")";
    }
}
