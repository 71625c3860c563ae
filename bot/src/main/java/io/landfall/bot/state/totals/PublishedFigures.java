package io.landfall.bot.state.totals;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.layout.FileRef;
import io.landfall.totals.figure.DatasetRows;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.jdbc.Queries;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The figures of some days from PostgreSQL, of all files or of one. Its failures are {@link DatabaseException}s. */
public record PublishedFigures(Queries queries, DatasetContract contract, Days days, Optional<FileRef> file)
        implements FigureSource {

    @Override
    public FigureTable read(List<Figure> figures, List<String> groups, Optional<ReportPlan.Filter> filter) {
        return FigureTable.read(
                figures,
                groups,
                filter,
                PublishedRows.of(queries, contract, file),
                days,
                other -> PublishedRows.whole(queries, other));
    }

    /** The senders, or the most frequent values of a column, in the order of the alphabet. */
    public List<String> values(String group, int limit) {
        PublishedRows rows = PublishedRows.of(queries, contract, file);
        Stream<String> values = group.equals(FigureTable.SENDER)
                ? rows.files().values().stream().map(DatasetRows.File::sender).distinct()
                : rows
                        .select("SELECT %s FROM %s GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT %s"
                                .formatted(rows.text(group), rows.within(days), limit))
                        .stream()
                        .map(row -> row.get(0));
        return values.sorted().toList();
    }
}
