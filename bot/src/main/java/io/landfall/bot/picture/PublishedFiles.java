package io.landfall.bot.picture;

import io.landfall.bot.database.RowReader;
import io.landfall.contract.layout.FileRef;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The files of a picture, as PostgreSQL has them now.
 *
 * @param condition selects their rows in SQL
 * @param version changes whenever their rows do
 * @param missing how many of them PostgreSQL has refused or no longer keeps
 */
record PublishedFiles(String condition, String version, long count, long rows, long missing) {
    private static final String QUERY = """
            SELECT max(_file), concat_ws('-', count(*), max(_file), sum(generation), sum(rows)), count(*), sum(rows),
              count(*) FILTER (WHERE status IN ('unpublished', 'expired'))
            FROM landfall.files WHERE dataset = ?""";

    /** One generation of a file, or else all files of the dataset. */
    static PublishedFiles read(Queries queries, String dataset, Optional<FileRef> file) throws SQLException {
        RowReader<PublishedFiles> reader = row -> new PublishedFiles(
                file.isPresent() ? "_file = " + row.getInt(1) : "true",
                row.getString(2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5));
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
}
