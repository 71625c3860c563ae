package io.landfall.report.query.total;

import static org.apache.spark.sql.functions.avg;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.try_divide;
import static org.apache.spark.sql.functions.when;

import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.message.Message;
import io.landfall.totals.query.PartQuery;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;
import org.apache.spark.sql.Column;

/**
 * One total in Spark: of a column of numbers; if its rows give their currency or unit, of those with one unit.
 *
 * @param includes whether a row has that unit
 * @param weight of a row in a mean
 */
record Figure(Measure measure, Optional<Message> unit, Column includes, Column number, Column weight) {

    /** Counts the rows. */
    static Figure ofRows() {
        return new Figure(Measure.ROWS, Optional.empty(), lit(true), lit(BigDecimal.ONE), lit(BigDecimal.ONE));
    }

    Column value() {
        return when(includes, number);
    }

    /** Weighted, if the measure has a weight. Without the casts, Spark keeps only six decimals of the quotient. */
    Column mean() {
        return measure.weight().isEmpty()
                ? avg(value())
                : try_divide(
                        sum(value().multiply(weight)).try_cast("decimal(32,12)"),
                        sum(when(value().isNotNull(), weight)).try_cast("decimal(30,8)"));
    }

    /** Of the rows that also meet a condition. */
    Figure where(Column condition) {
        return new Figure(measure, unit, condition.and(includes), number, weight);
    }

    /** Takes what gives a column its name in SQL. */
    PartQuery.Input input(Function<Column, String> names, String time) {
        String value = names.apply(value());
        String weighted = measure.summary() == Measure.Summary.MEAN ? names.apply(weight) : "";
        return new PartQuery.Input(measure.summary(), value, time, names.apply(when(includes, 1)), value, weighted, "");
    }
}
