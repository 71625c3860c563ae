package io.landfall.rows.sql.formula;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.recording.Terms;

/** Translates the functions that give each row a value from the rows around or before it. They skip empty cells, so a slow channel keeps its own rate. */
record OverRows(Translation values, Node call) {
    private static final String SLOPE = "(lead(_v, 1, _v) OVER w - lag(_v, 1, _v) OVER w)"
            + " / nullif(lead(_t, 1, _t) OVER w - lag(_t, 1, _t) OVER w, 0)";
    private static final String TRAPEZOID = "coalesce((_v + lag(_v) OVER w) / 2 * (_t - lag(_t) OVER w), 0)";

    Term translate() {
        if (call.text().equals("SECONDS")) {
            call.require(0, 0);
            return values.columns().seconds();
        }
        int count = call.text().equals("SMOOTH") ? 2 : 1;
        call.require(count, call.text().matches("LAST|INTEGRAL") ? Integer.MAX_VALUE : count);
        Translation plain = values.outside();
        Term value = call.text().matches("LAST|PREVIOUS") ? plain.any(call.part(0)) : plain.number(call.part(0));
        RowFilter rows = new RowFilter(plain, call);
        Term chosen = rows.translate().map(value::onlyIf).orElse(value);
        return switch (call.text()) {
            case "LAST" -> rows.ifDecided(values.last(chosen));
            case "PREVIOUS" ->
                values.window("lag(" + value.sql() + " IGNORE NULLS) OVER (ORDER BY _row)", value.type());
            case "SMOOTH" -> values.held(smooth(value));
            case "DERIVATIVE" -> values.held(overTime(value, value, SLOPE, "_step"));
            default -> rows.ifDecided(values.held(overTime(value, chosen, TRAPEZOID, "sum(_step) OVER (ORDER BY _t)")));
        };
    }

    private Term smooth(Term value) {
        Node width = call.part(1);
        double seconds = width.kind() == Kind.NUMBER ? Double.parseDouble(width.text()) : 0;
        if (seconds <= 0 || Double.isInfinite(seconds)) {
            throw width.mistake(Message.of("formula.needs-seconds"));
        }
        // A reading exactly at the edge belongs to the window, whatever the binary fraction of its time is.
        String half = Terms.number(seconds / 2 + Math.min(5e-7, seconds / 1000));
        String mean = """
                CASE WHEN %1$s IS NOT NULL AND %2$s IS NOT NULL
                THEN avg(%1$s) OVER (ORDER BY %2$s RANGE BETWEEN %3$s PRECEDING AND %3$s FOLLOWING) END""".formatted(value.asDouble(), seconds(), half);
        return values.window(mean, Term.DOUBLE);
    }

    /** Readings of the same time count as one, with their mean. One that is not among the chosen has the step of an empty value. */
    private Term overTime(Term value, Term chosen, String step, String result) {
        String from = """
                %1$s LEFT JOIN (SELECT _t, %5$s AS _result FROM (SELECT _t, %4$s AS _step
                  FROM (SELECT %2$s AS _t, avg(%6$s) AS _v FROM %1$s WHERE %2$s IS NOT NULL AND %3$s IS NOT NULL GROUP BY 1)
                  WINDOW w AS (ORDER BY _t))) ON %2$s = _t""".formatted(Stages.ROWS, seconds(), value.asDouble(), step, result, chosen.asDouble());
        Term term = new Term("CASE WHEN " + value.sql() + " IS NOT NULL THEN _result END", Term.DOUBLE);
        return values.columns().stages().add(term, from, values.subject());
    }

    /** Rows are taken in the order of their times, which mixes the parts of a run whose clock starts again. */
    private String seconds() {
        String seconds = values.columns().seconds().sql();
        values.columns()
                .remarkOn(
                        stepBack(values, seconds),
                        row -> Message.of("formula.time-goes-back").with("row", Long.valueOf(row)));
        return seconds;
    }

    /** A term for the number of a row whose time is more than a second before that of the row before. A table needs no order. */
    static String stepBack(Translation values, String seconds) {
        return values.columns().file().scope().isRecording()
                ? "CASE WHEN %1$s < lag(%1$s IGNORE NULLS) OVER (ORDER BY _row) - 1 THEN _row END".formatted(seconds)
                : "CAST(NULL AS BIGINT)";
    }
}
