package io.landfall.bot.totals;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.figure.Figure;
import io.landfall.contract.internal.figure.FigureSource;
import io.landfall.contract.internal.figure.FigureTable;
import io.landfall.contract.internal.jdbc.Queries;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.layout.FileRef;
import java.util.List;
import java.util.Optional;

/** The figures of some days from PostgreSQL, of all files or of one. Its failures are {@link DatabaseException}s. */
public record PublishedFigures(Queries queries, DatasetContract contract, Days days, Optional<FileRef> file)
        implements FigureSource {

    @Override
    public FigureTable read(List<Figure> figures, List<String> groups) {
        return FigureTable.read(
                figures,
                groups,
                PublishedRows.of(queries, contract, file),
                days,
                other -> PublishedRows.whole(queries, other));
    }
}
