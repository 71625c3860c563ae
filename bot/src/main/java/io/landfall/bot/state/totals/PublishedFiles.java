package io.landfall.bot.state.totals;

import io.landfall.contract.layout.FileRef;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.jdbc.Queries.RowReader;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The files of a picture or a total, as PostgreSQL has them now.
 *
 * @param condition selects their rows in SQL
 * @param version changes whenever their rows do: the publisher updates a file's row then, also if only single rows end
 * @param missing how many of them PostgreSQL has refused or no longer keeps
 */
public record PublishedFiles(String condition, String version, long count, long rows, long missing, long sealed) {
    private static final String FIGURES = """
            max(_file), concat_ws('-', count(*), max(_file), sum(xmin::text::bigint)), count(*), sum(rows),
              count(*) FILTER (WHERE status IN ('unpublished', 'expired')), count(*) FILTER (WHERE status = 'sealed')""";
    private static final String OF_DATASET = " FROM landfall.files WHERE dataset = ?";
    private static final String QUERY = "SELECT " + FIGURES + OF_DATASET;

    /** One generation of a file, or else all files of the dataset. */
    public static PublishedFiles read(Queries queries, String dataset, Optional<FileRef> file) throws SQLException {
        RowReader<PublishedFiles> reader = row -> of(row, file.isPresent());
        return file.isPresent()
                ? queries.rows(
                                QUERY + " AND file_id = ? AND generation = ?",
                                reader,
                                dataset,
                                file.get().fileId(),
                                file.get().generation())
                        .get(0)
                : queries.rows(QUERY, reader, dataset).get(0);
    }

    /** Each generation of a dataset by its key. */
    public static Map<String, PublishedFiles> each(Queries queries, String dataset) throws SQLException {
        return queries
                .rows(
                        "SELECT " + FIGURES + ", file_id || '-g' || generation" + OF_DATASET + " GROUP BY 7",
                        row -> Map.entry(row.getString(7), of(row, true)),
                        dataset)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static PublishedFiles of(ResultSet row, boolean isOne) throws SQLException {
        return new PublishedFiles(
                isOne ? "_file = " + row.getInt(1) : "true",
                row.getString(2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5),
                row.getLong(6));
    }

    /** The same with a version that also changes with a stamp. */
    public PublishedFiles stamped(String stamp) {
        return new PublishedFiles(condition, version + "-" + stamp, count, rows, missing, sealed);
    }

    /** For each generation of a dataset that the publisher has dealt with, whether its rows are there. */
    static Map<String, Boolean> listed(Queries queries, String dataset) throws SQLException {
        return queries
                .rows(
                        "SELECT file_id || '-g' || generation, status = 'sealed' FROM landfall.files WHERE dataset = ?",
                        row -> Map.entry(row.getString(1), row.getBoolean(2)),
                        dataset)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Boolean::logicalOr));
    }
}
