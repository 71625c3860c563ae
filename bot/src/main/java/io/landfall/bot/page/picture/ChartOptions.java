package io.landfall.bot.page.picture;

import io.landfall.bot.state.totals.Field;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What people can pick for a chart.
 *
 * @param category each of its values has a line of its own
 * @param values the first values of that category
 * @param ticked the channels that it starts with; the first ones if there are none
 */
public record ChartOptions(
        Field axis,
        List<Field> channels,
        List<Field> categories,
        Optional<Field> category,
        List<String> values,
        List<String> ticked) {
    /** Of channels, and of lines for each. */
    public static final int MAX_PICKED = 8;

    /** Values of a category that are offered. */
    public static final int MAX_VALUES = 1_000;

    /** Without a choice, the category is one that distinguishes the rows of one time, such as a sensor. */
    static ChartOptions read(ShownRows rows, Field axis, Optional<String> by) throws SQLException {
        Optional<Field> category = by.isPresent()
                ? ShownRows.named(rows.categories(), by.get())
                : rows.firstCategory("count(DISTINCT t) < 0.9 * count(*) AND count(DISTINCT (t, c)) = count(*)");
        List<String> values = category.isEmpty()
                ? List.of()
                : rows.queries()
                        .rows(
                                "SELECT DISTINCT " + lineOf(category) + " FROM " + rows.source() + " ORDER BY 1 LIMIT "
                                        + MAX_VALUES,
                                row -> row.getString(1));
        return new ChartOptions(axis, rows.numbers(), rows.categories(), category, values, ticked(rows.contract()));
    }

    /** The channels that a recording's pages start with: those with limits, then those of its report. */
    public static List<String> ticked(DatasetContract contract) {
        Stream<String> limited = contract.evaluation().limited().stream();
        return Stream.concat(limited, Recording.of(contract).map(Recording::plots).orElse(List.of()).stream())
                .distinct()
                .limit(MAX_PICKED)
                .toList();
    }

    /** The name of a row's line in SQL. It fits into an address, and an HTML form does not change it. */
    static String lineOf(Optional<Field> category) {
        return category.map(field -> "coalesce(translate(left(" + field.term() + ", 100), E'\\r\\n', '  '), '')")
                .orElse("''::text");
    }
}
