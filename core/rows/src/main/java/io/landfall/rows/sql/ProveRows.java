package io.landfall.rows.sql;

import io.landfall.contract.message.Message;
import io.landfall.rows.sql.SqlAnswer.Mistake;
import io.landfall.rows.sql.SqlAnswer.Stored;
import io.landfall.rows.sql.SqlViews.Written;
import io.landfall.rows.sql.recording.Terms;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Proves that what SQL made of a file has each of its rows at most once. No macro of the contract can deceive it. */
final class ProveRows {
    private static final long LONGEST_TEXT = 16L << 20;

    private final Path folder;
    private final SqlRequest request;

    ProveRows(Path folder, SqlRequest request) {
        this.folder = folder;
        this.request = request;
    }

    /**
     * Counts the rows of each result in each range.
     *
     * @param input what the SQL read, as it stands behind {@code FROM}
     * @param results what it gave
     * @param rejected numbers of the rows that it rejected
     */
    List<Stored> stored(String input, List<Written> results, BitSet rejected)
            throws SQLException, IOException, SqlMistakeException {
        BitSet typed = numbers(input);
        BitSet known = (BitSet) rejected.clone();
        List<Stored> stored = new ArrayList<>();
        SideBySide.each(results, result -> numbers(result, typed), its -> {
            if (its.intersects(known)) {
                its.and(known);
                throw twice(its.nextSetBit(0));
            }
            known.or(its);
            Written result = results.get(stored.size());
            stored.add(new Stored(result.index(), result.columns(), byRange(its)));
        });
        known.andNot(typed);
        if (!known.isEmpty()) {
            throw unknown(known.nextSetBit(0));
        }
        return stored;
    }

    private BitSet numbers(Written result, BitSet typed) throws SQLException, SqlMistakeException {
        if (result.columns().isEmpty()) {
            return numbers(
                    "read_parquet(" + SqlEngine.literal(folder.resolve(SqlProcess.result(result.index()))) + ")");
        }
        BitSet its = (BitSet) typed.clone();
        its.clear(0, (int) result.first());
        its.clear((int) result.last() + 1, Math.max((int) result.last() + 1, its.length()));
        return its;
    }

    /** Looks for texts that are too long in all that was written, since a reader has a whole row in memory. */
    void checkTexts() throws SQLException, SqlMistakeException {
        String all = "parquet_metadata(" + Terms.text(folder.resolve(SqlProcess.OUT) + "/*.parquet") + ")";
        try (Connection engine = SqlEngine.trusted();
                PreparedStatement select = engine.prepareStatement(
                        // texts that are short together need no closer look
                        "SELECT DISTINCT file_name FROM " + all + " WHERE type = 'BYTE_ARRAY'"
                                + " AND total_uncompressed_size > " + LONGEST_TEXT);
                ResultSet files = select.executeQuery()) {
            while (files.next()) {
                String longest = "SELECT max(strlen(COLUMNS(*)::VARCHAR)) FROM " + Terms.text(files.getString(1));
                if (number(engine, longest) > LONGEST_TEXT) {
                    throw new SqlMistakeException(Mistake.general(Message.of("sql.long-text")));
                }
            }
        }
    }

    private static long number(Connection engine, String sql) throws SQLException {
        try (PreparedStatement select = engine.prepareStatement(sql);
                ResultSet row = select.executeQuery()) {
            long most = 0;
            row.next();
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                most = Math.max(most, row.getLong(i));
            }
            return most;
        }
    }

    /** A row that comes from nowhere. */
    static SqlMistakeException unknown(long row) {
        return new SqlMistakeException(
                Mistake.general(Message.of("sql.unknown-row").with("row", row)));
    }

    private static SqlMistakeException twice(long row) {
        return new SqlMistakeException(
                Mistake.general(Message.of("sql.row-twice").with("row", row)));
    }

    private BitSet numbers(String from) throws SQLException, SqlMistakeException {
        if (request.rows() == 0) {
            return new BitSet();
        }
        String rows = " FROM (SELECT _row FROM " + from + ")";
        try (Connection engine = SqlEngine.trusted()) {
            String beyond = rows + " WHERE _row IS NULL OR _row NOT BETWEEN 1 AND " + request.rows();
            if (number(engine, "SELECT count(*)" + beyond) > 0) {
                throw unknown(number(engine, "SELECT coalesce(min(_row), 0)" + beyond));
            }
            BitSet found =
                    bits(engine, "SELECT CAST(bitstring_agg(_row, 0, " + (request.rows() | 63) + ") AS BLOB)" + rows);
            if (found.cardinality() != number(engine, "SELECT count(*)" + rows)) {
                String again = rows + " GROUP BY _row HAVING count(*) > 1 ORDER BY _row LIMIT 1";
                throw twice(number(engine, "SELECT _row" + again));
            }
            return found;
        }
    }

    private static BitSet bits(Connection engine, String sql) throws SQLException {
        try (PreparedStatement select = engine.prepareStatement(sql);
                ResultSet row = select.executeQuery()) {
            row.next();
            byte[] bits = row.getBytes(1);
            if (bits == null) {
                return new BitSet();
            }
            // the engine's first bit is the highest one
            LongBuffer words = ByteBuffer.wrap(bits).asLongBuffer();
            long[] found = new long[words.capacity()];
            for (int i = 0; i < found.length; i++) {
                found[i] = Long.reverse(words.get(i));
            }
            return BitSet.valueOf(found);
        }
    }

    private List<Long> byRange(BitSet stored) {
        List<Long> counts = new ArrayList<>();
        for (int range = 0; range < request.firstRows().size(); range++) {
            long end =
                    range + 1 < request.firstRows().size() ? request.firstRows().get(range + 1) : request.rows() + 1;
            counts.add((long) stored.get(request.firstRows().get(range).intValue(), (int) end)
                    .cardinality());
        }
        return counts;
    }
}
