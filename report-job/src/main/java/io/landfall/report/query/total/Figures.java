package io.landfall.report.query.total;

import static org.apache.spark.sql.functions.coalesce;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.sum;

import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.total.UnitTotals;
import io.landfall.report.query.source.SparkRows;
import io.landfall.totals.query.PartQuery;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;

/** Splits the numbers of some rows by their currencies or units, and adds them up. */
final class Figures {

    private final TotalRules rules;
    private final Dataset<Row> rows;

    Figures(TotalRules rules, Dataset<Row> rows) {
        this.rules = rules;
        this.rows = rows;
    }

    /** One for each unit; none if the rows have too many. */
    Stream<Figure> of(Measure measure) {
        List<Map.Entry<String, BigDecimal>> sums = sums(measure);
        if (sums.size() > UnitTotals.MAX_UNITS) {
            return Stream.empty();
        }
        UnitTotals units = rules.units(sums);
        Column number = exact(measure.column());
        Column weight = weight(measure);
        if (units.isMixed()) {
            return units.parts().stream()
                    .map(part -> new Figure(
                            measure,
                            Optional.of(part.unit()),
                            unit(measure).isin(part.spellings().toArray()),
                            number,
                            weight));
        }
        Optional<Message> only = units.parts().stream()
                .filter(part -> !part.spellings().contains(""))
                .map(UnitTotals.Part::unit)
                .findFirst();
        return Stream.of(new Figure(measure, only, lit(true), number, weight));
    }

    Column weight(Measure measure) {
        return measure.weight().filter(this::has).map(this::exact).orElse(lit(BigDecimal.ZERO));
    }

    /**
     * Adds up some figures by groups.
     *
     * @param time in microseconds; without it, all times count
     * @param limit if present, only so many groups with the largest first figure
     */
    List<PartQuery.Group> by(List<Column> keys, List<Figure> figures, Optional<Column> time, Optional<Integer> limit) {
        List<Column> columns = new ArrayList<>();
        Function<Column, String> names = column -> {
            String name = "term" + columns.size();
            columns.add(column.as(name));
            return name;
        };
        String order = time.map(names).orElse("");
        PartQuery query = new PartQuery(
                keys.stream().map(names).toList(),
                figures.stream().map(figure -> figure.input(names, order)).toList());
        String sql = limit.isPresent() ? query.largest(SparkRows.VIEW, limit.get()) : query.sql(SparkRows.VIEW);
        return SparkRows.select(rows.select(columns.toArray(Column[]::new)), sql).stream()
                .map(query::read)
                .toList();
    }

    /** The plain sums by the units as they are written. */
    List<Map.Entry<String, BigDecimal>> sums(Measure measure) {
        String name = measure.column();
        if (!has(name) || measure.per().stream().noneMatch(this::has)) {
            return List.of();
        }
        return rows
                .filter(exact(name).isNotNull())
                .groupBy(unit(measure))
                .agg(sum(exact(name)))
                .limit(UnitTotals.MAX_UNITS + 1)
                .collectAsList()
                .stream()
                .map(row -> Map.entry(
                        row.getString(0),
                        type(name) instanceof DecimalType
                                ? row.getDecimal(1)
                                : row.getDecimal(1)
                                        .setScale(SummedRows.MAX_DIGITS, RoundingMode.HALF_UP)
                                        .stripTrailingZeros()))
                .toList();
    }

    Column unit(Measure measure) {
        return concat_ws(
                Measure.UNIT_SEPARATOR,
                measure.per().stream()
                        .filter(this::has)
                        .map(name -> coalesce(col(name).cast("string"), lit("")))
                        .toArray(Column[]::new));
    }

    private boolean has(String column) {
        return rows.schema().getFieldIndex(column).isDefined();
    }

    /** Sums of decimals do not depend on the order of the rows, and those of integers don't overflow. */
    Column exact(String column) {
        DataType type = type(column);
        return type instanceof DecimalType
                ? col(column)
                : col(column).try_cast(type.equals(DataTypes.LongType) ? "decimal(19,0)" : "decimal(34,12)");
    }

    private DataType type(String column) {
        return rows.schema().apply(column).dataType();
    }
}
