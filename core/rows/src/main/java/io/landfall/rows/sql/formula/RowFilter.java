package io.landfall.rows.sql.formula;

import io.landfall.contract.internal.formula.Conditions;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.rows.sql.recording.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Translates the conditions of an aggregate. A text names a phase, which also holds for the aggregates inside the other conditions. */
record RowFilter(Translation values, Node call) {
    /** Whether a row meets them all; empty if all rows count. */
    Optional<Term> translate() {
        Map<String, String> phases = phases();
        Translation inner = inner();
        List<String> tests = new ArrayList<>();
        phases.forEach((column, name) ->
                tests.add("lower(" + values.columns().get(column).asText() + ") = lower(" + Terms.text(name) + ")"));
        conditions().stream()
                .filter(part -> part.kind() != Kind.TEXT)
                .forEach(part -> tests.add(inner.condition(part).sql()));
        return tests.isEmpty()
                ? Optional.empty()
                : Optional.of(values.window("(" + String.join(" AND ", tests) + ")", Term.BOOLEAN));
    }

    /** A stretch of time must not end at each row between the readings of a slow channel. */
    private Translation inner() {
        boolean holds = call.text().matches("DURATION|INTEGRAL")
                && values.columns().file().scope().isRecording();
        return values.within(phases(), holds);
    }

    /** Empties the aggregate's result if a test of a parameter can't be decided in any row. It would seem that no row meets it. */
    Term ifDecided(Term result) {
        return conditions().stream()
                .flatMap(RowFilter::tests)
                .filter(test -> test.all().stream().anyMatch(values::isParameter))
                .map(test -> "(SELECT count(" + inner().condition(test).sql() + ") > 0 FROM " + Stages.ROWS + ")")
                .map(sql -> values.window(sql, Term.BOOLEAN))
                .reduce(result, Term::onlyIf);
    }

    private static Stream<Node> tests(Node condition) {
        return condition.kind() == Kind.WORD && condition.text().matches("AND|OR|NOT")
                ? condition.parts().stream().flatMap(RowFilter::tests)
                : Stream.of(condition);
    }

    /** Whether a condition compares with another aggregate, as {@code [x] = MAX([x])} does. */
    boolean followsAggregate() {
        return conditions().stream()
                .flatMap(condition -> condition.all().stream())
                .anyMatch(node -> node.kind() == Kind.WORD && node.text().matches(Conditions.AGGREGATES));
    }

    private List<Node> conditions() {
        return call.parts().subList(Conditions.firstOf(call), call.parts().size());
    }

    /** The names of phases by their columns. */
    private Map<String, String> phases() {
        Map<String, String> phases = new TreeMap<>();
        for (Node part : conditions()) {
            if (part.kind() == Kind.TEXT
                    && phases.put(columnOf(part), part.text().strip()) != null) {
                throw part.mistake(Message.of("formula.two-phases"));
            }
        }
        values.phases().forEach(phases::putIfAbsent);
        return phases;
    }

    private String columnOf(Node text) {
        Formulas file = values.columns().file();
        Evaluation evaluation = file.evaluation();
        // Without computed phases, only the files know their names.
        List<String> found = evaluation.phases().isEmpty()
                ? file.scope().phase().filter(any -> !text.text().isBlank()).stream()
                        .toList()
                : evaluation.columnsWithPhase(text.text());
        if (found.size() != 1) {
            List<String> known = evaluation.phases().stream()
                    .flatMap(each -> each.list().stream().map(Phases.Phase::name))
                    .toList();
            throw text.mistake(Message.of("formula.unknown-phase")
                    .with("text", text.text())
                    .with("hint", Phrases.didYouMean(text.text(), known)));
        }
        if (evaluation.withInputs(found.get(0)).contains(values.subject())) {
            throw text.mistake(Message.of("formula.phase-cycle").with("text", text.text()));
        }
        return found.get(0);
    }
}
