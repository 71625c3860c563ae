package io.landfall.totals.figure;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Divides the parts of one aggregate into terms of rows, which the database calculates, and the arguments of a {@link Scan}. All
 * comparisons of texts are arguments, so they follow the same rules as in other aggregates.
 */
final class ScanParser {
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private final AggregateParser aggregate;
    private final Map<String, String> named;
    private final List<Figure> arguments = new ArrayList<>();

    /** Takes the phase, line and sender that the aggregate names. They also hold for the aggregates inside it. */
    ScanParser(AggregateParser aggregate, Map<String, String> named) {
        this.aggregate = aggregate;
        this.named = Map.copyOf(named);
    }

    /** Translates a number of each row. */
    RowTerm term(Node root, Function<Node, RowTerm> columns) {
        return RowTerm.of(root, node -> {
            if (FigureParser.isCall(node, "SECONDS")) {
                node.require(0, 0);
                aggregate.requireTime(node);
                return Optional.of(RowTerm.SECONDS);
            }
            if (aggregate.isArgument(node)) {
                return Optional.of(argument(node));
            }
            return FigureParser.isName(node) ? Optional.of(columns.apply(node)) : Optional.empty();
        });
    }

    /** Call it after {@link #term}. */
    Scan scan(List<Node> conditions, Optional<Node> share, Optional<Node> ofRun) {
        conditions.forEach(aggregate::requireRows);
        List<Scan.Test> tests = conditions.stream().map(this::test).toList();
        return new Scan(
                tests, List.copyOf(arguments), share.map(ScanParser::share).orElse(HALF), ofRun.map(this::figure));
    }

    private Scan.Test test(Node node) {
        if (node.kind() == Kind.WORD && Set.of("AND", "OR", "NOT").contains(node.text())) {
            node.require(1, node.text().equals("NOT") ? 1 : Integer.MAX_VALUE);
            return new Scan.Joined(
                    node.text(), node.parts().stream().map(this::test).toList());
        }
        if (isOfNumbers(node) && AggregateParser.isComparison(node)) {
            return new Scan.Holds(term(node, aggregate::term));
        }
        if (isOfNumbers(node) && FigureParser.isCall(node, "ISBLANK")) {
            node.require(1, 1);
            return new Scan.Blank(term(node.part(0), aggregate::term));
        }
        Node one = Node.of(Kind.NUMBER, "1", node.token());
        Node zero = Node.of(Kind.NUMBER, "0", node.token());
        return new Scan.Holds(argument(Node.of(Kind.WORD, "IF", node.token(), node, one, zero)));
    }

    private boolean isOfNumbers(Node node) {
        List<Node> ofRows = aggregate.ofRows(node).toList();
        return !ofRows.isEmpty()
                && node.parts().stream().noneMatch(side -> side.kind() == Kind.TEXT)
                && ofRows.stream()
                        .filter(FigureParser::isName)
                        .map(aggregate::column)
                        .allMatch(Recording::isNumber);
    }

    private RowTerm argument(Node node) {
        arguments.add(figure(node));
        return RowTerm.argument(arguments.size() - 1);
    }

    private Figure figure(Node root) {
        return aggregate
                .figures()
                .part(
                        root,
                        aggregate.read(),
                        named,
                        name -> Optional.of(name)
                                .filter(aggregate::isColumn)
                                .map(column ->
                                        RowTerm.text(aggregate.tested(column).name())));
    }

    private static BigDecimal share(Node node) {
        return RowTerm.constant(node)
                .flatMap(Value::number)
                .filter(share -> share.signum() >= 0 && share.compareTo(BigDecimal.ONE) <= 0)
                .orElseThrow(() -> node.mistake(Message.of("formula.needs-share")));
    }
}
