package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Conditions;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.totals.figure.Figure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A function in the formula of a column that reads all rows of a run or of a phase, such as {@code AVERAGE([gauge]; "flight")}. */
record ColumnAggregate(Node call, SqlRequest request) {

    /** Those that a column of a recording depends on. */
    static List<ColumnAggregate> in(String column, SqlRequest request) {
        Evaluation evaluation = request.sql().evaluation();
        return evaluation.withInputs(column).stream()
                .filter(any -> request.scope().isRecording())
                .flatMap(input -> evaluation.formulaOf(input).stream())
                .flatMap(Conditions::calls)
                .map(call -> new ColumnAggregate(call, request))
                .filter(ColumnAggregate::readsAllRows)
                .toList();
    }

    private boolean readsAllRows() {
        Conditions conditions =
                new Conditions(request.scope().names(), request.scope().flags());
        return switch (call.text()) {
            case "SUM", "AVERAGE", "MIN", "MAX" ->
                call.parts().stream().skip(1).allMatch(part -> part.kind() == Kind.TEXT || conditions.includes(part));
            case "FIRST", "LAST" -> call.parts().size() > 1;
            default -> call.text().matches(Conditions.AGGREGATES);
        };
    }

    /** Whether it adds up the rows that its conditions choose, so that each missing one matters. */
    boolean addsChosenRows() {
        return call.text().equals("DURATION")
                || (call.text().matches("SUM|COUNT|INTEGRAL") && call.parts().size() > Conditions.firstOf(call));
    }

    /** Its columns, and then its rows. */
    List<Figure.Input> inputs() {
        Stream<Optional<String>> columns = call.all().stream()
                .filter(node -> node.kind() == Kind.NAME)
                .map(name ->
                        Optional.ofNullable(request.sql().evaluation().names().get(name.text())))
                .filter(Optional::isPresent);
        return Stream.concat(columns, Stream.of(Optional.<String>empty()))
                .distinct()
                .map(column -> new Figure.Input(column, phase()))
                .toList();
    }

    /** In the spelling of the dataset's phases. */
    private Optional<String> phase() {
        return call.parts().stream()
                .skip(Conditions.firstOf(call))
                .filter(part -> part.kind() == Kind.TEXT)
                .flatMap(text -> spelled(text.text().strip()))
                .findFirst();
    }

    private Stream<String> spelled(String written) {
        Evaluation evaluation = request.sql().evaluation();
        return request.scope().phase().stream()
                .flatMap(column -> evaluation
                        .phasesOf(column)
                        .map(phases ->
                                phases.list().stream().map(Phases.Phase::name).filter(written::equalsIgnoreCase))
                        .orElseGet(() -> Stream.of(written)));
    }
}
