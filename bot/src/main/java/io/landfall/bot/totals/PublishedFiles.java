package io.landfall.bot.totals;

import io.landfall.bot.database.RowReader;
import io.landfall.contract.layout.FileRef;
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
    private static final String QUERY = """
            SELECT max(_file), concat_ws('-', count(*), max(_file), sum(xmin::text::bigint)), count(*), sum(rows),
              count(*) FILTER (WHERE status IN ('unpublished', 'expired')), count(*) FILTER (WHERE status = 'sealed')
            FROM landfall.files WHERE dataset = ?""";

    /** One generation of a file, or else all files of the dataset. */
    public static PublishedFiles read(Queries queries, String dataset, Optional<FileRef> file) throws SQLException {
        RowReader<PublishedFiles> reader = row -> new PublishedFiles(
                file.isPresent() ? "_file = " + row.getInt(1) : "true",
                row.getString(2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5),
                row.getLong(6));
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
