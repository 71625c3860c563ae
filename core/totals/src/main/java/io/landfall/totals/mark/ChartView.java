package io.landfall.totals.mark;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.internal.formula.Node;
import io.landfall.totals.figure.Figure;
import java.util.List;
import java.util.stream.Stream;

/** The rows of a run that a chart shows. */
public sealed interface ChartView {

    /** All of them. */
    record Whole() implements ChartView {}

    /** Those of a phase. */
    record Phase(String column, String name) implements ChartView {

        /** The conditions of its first row. */
        public List<Node> start() {
            return List.of(new Node(new Token(Kind.TEXT, name, 0, 0), List.of()));
        }
    }

    /**
     * Some seconds before and after an event.
     *
     * @param event the conditions of its row, for {@link Figure#firstRow}
     * @param tested the columns that they read
     */
    record Span(double before, double after, List<Node> event, List<String> tested) implements ChartView {}

    /** The columns that choose the rows. */
    default Stream<String> columns() {
        if (this instanceof Span span) {
            return span.tested().stream();
        }
        return this instanceof Phase phase ? Stream.of(phase.column()) : Stream.empty();
    }
}
