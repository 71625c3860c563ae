package io.landfall.totals.figure;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows of a dataset that count, as one database has them. Terms are SQL; that of a column which the rows lack is NULL. */
public interface DatasetRows {

    /**
     * A version that counts.
     *
     * @param key that of its {@code FileRef}
     * @param sender as the contract calls it today; empty if it is unknown
     */
    record File(String key, String name, String sender, Instant sealedAt, Map<String, String> parameters) {}

    TotalRules rules();

    /** By their values of {@code _file}. */
    Map<String, File> files();

    /** Whether a person chose these among all files. */
    boolean areChosen();

    /** Why the rows give no true totals, if that is so. */
    Optional<Message> lack();

    /** To follow {@code FROM}. It has {@code _file} and {@code _row}. */
    String table();

    /** The same with a {@code WHERE} for some days, if the rows have a time. */
    default String within(Days days) {
        return table() + " WHERE " + among(days);
    }

    /** The condition for some days. */
    default String among(Days days) {
        String sql = "true";
        if (time().isPresent() && !days.first().equals(LocalDate.MIN)) {
            sql += " AND CAST(" + time().get() + " AS DATE) >= DATE '" + days.first() + "'";
        }
        if (time().isPresent() && !days.last().equals(LocalDate.MAX)) {
            sql += " AND CAST(" + time().get() + " AS DATE) <= DATE '" + days.last() + "'";
        }
        return sql;
    }

    /** The local timestamp that dates a row. */
    Optional<String> time();

    /** A timestamp in microseconds. */
    String micros(String time);

    /** A column of dates, timestamps or times of day, in microseconds since 1970 in UTC or since midnight. */
    default String clock(String column) {
        DatasetContract contract = rules().contract();
        int index = contract.indexOf(column);
        boolean isOfDay = index >= 0 && contract.columns().get(index).type() instanceof ColumnType.Time;
        return micros("CAST(" + (isOfDay ? "'1970-01-01 ' || " : "") + text(column) + " AS TIMESTAMP)");
    }

    String text(String column);

    /** The text with these UTF-8 bytes in hexadecimal, in which nothing needs escaping. */
    String literal(String hex);

    /** A column of integers or decimals as a decimal. */
    String exact(String column);

    /** A column of numbers as a finite double. */
    String floating(String column);

    /** What SQL calls the type of doubles. */
    String doubleType();

    /** The result of a query as texts. NULL is the empty text. */
    List<List<String>> select(String sql);
}
