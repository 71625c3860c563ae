package io.landfall.rows.sql.formula;

import io.landfall.contract.internal.formula.Conditions;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.message.Message;
import java.util.Optional;

/** Translates the functions that have one value for the file: over all its rows, or over those that meet their conditions. */
record OfFile(Translation values, Node call) {
    private static final Term ALL_ROWS = Term.condition("true");

    Term translate() {
        return new RowFilter(values, call).ifDecided(aggregate());
    }

    private Term aggregate() {
        int first = Conditions.firstOf(call);
        call.require(first, Integer.MAX_VALUE);
        Optional<Term> filter = new RowFilter(values, call).translate();
        Term rows = filter.orElse(ALL_ROWS);
        if (call.text().equals("DURATION")) {
            return duration(rows);
        }
        if (first == 0) {
            return select("count(*)", rows, Term.INTEGER);
        }
        Translation plain = values.withoutHolding();
        Term value = call.text().matches("MIN|MAX|COUNT|FIRST") ? plain.any(call.part(0)) : plain.number(call.part(0));
        return switch (call.text()) {
            case "FIRST" ->
                filter.isPresent()
                        ? first(value, rows)
                        : select("arg_min(" + value.sql() + ", _row)", rows, value.type());
            case "MIN", "MAX" -> select(call.text() + "(" + value.sql() + ")", rows, value.type());
            case "COUNT" -> select("count(" + value.sql() + ")", rows, Term.INTEGER);
            case "SUM" -> select((value.isExact() ? "sum(" : "fsum(") + value.sql() + ")", rows, Term.DOUBLE);
            default -> select(statistic().replace("%s", value.asDouble()), rows, Term.DOUBLE);
        };
    }

    private String statistic() {
        return switch (call.text()) {
            case "AVERAGE" -> "favg(%s)";
            case "STDEV" -> "stddev_samp(%s)";
            case "RMS" -> "sqrt(favg(pow(%s, 2)))";
            case "PERCENTILE" -> "quantile_cont(%s, " + share(call.part(1)) + ")";
            default -> "median(%s)";
        };
    }

    private static double share(Node part) {
        return constant(part)
                .filter(share -> share >= 0 && share <= 1)
                .orElseThrow(() -> part.mistake(Message.of("formula.needs-share")));
    }

    /** A number, also with a percent sign. */
    private static Optional<Double> constant(Node part) {
        if (part.kind() == Kind.SIGN && part.text().equals("*")) {
            return constant(part.part(0)).flatMap(left -> constant(part.part(1)).map(right -> left * right));
        }
        return Optional.of(part).filter(own -> own.kind() == Kind.NUMBER).map(own -> Double.valueOf(own.text()));
    }

    private Term select(String aggregate, Term rows, String type) {
        return values.window("(SELECT " + aggregate + " FROM " + Stages.ROWS + " WHERE " + rows.sql() + ")", type);
    }

    /** A slow channel gives its last reading. Unless the row is that of another aggregate, readings of the chosen rows go first. */
    private Term first(Term value, Term rows) {
        String order = values.hasTime() ? values.columns().seconds().sql() + ", _row" : "_row";
        String earliest = "first(%1$s ORDER BY %2$s) FILTER (%1$s IS NOT NULL)";
        String held = earliest.formatted((values.hasTime() ? values.last(value) : value).sql(), order);
        String own = earliest.formatted(value.sql(), order);
        boolean takesHeld = new RowFilter(values, call).followsAggregate();
        return select(takesHeld ? held : "coalesce(" + own + ", " + held + ")", rows, value.type());
    }

    /** As in a figure, a run whose clock starts again has none: the order of time would mix its parts. */
    private Term duration(Term rows) {
        String seconds = values.columns().seconds().sql();
        String back = OverRows.stepBack(values, seconds);
        values.columns().remarkOn(back, row -> Message.of("formula.no-duration").with("row", Long.valueOf(row)));
        String sql = """
                (SELECT CASE WHEN count(_back) = 0 THEN coalesce(fsum(_step), 0) END
                  FROM (SELECT CASE WHEN %2$s AND lag(%2$s) OVER w THEN %3$s - lag(%3$s) OVER w END AS _step, %4$s AS _back
                  FROM %1$s WHERE %3$s IS NOT NULL WINDOW w AS (ORDER BY %3$s, _row)))""".formatted(Stages.ROWS, rows.sql(), seconds, back);
        return values.window(sql, Term.DOUBLE);
    }
}
