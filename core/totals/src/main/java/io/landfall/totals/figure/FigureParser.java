package io.landfall.totals.figure;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Parser;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the leaves of one figure, and what their names mean. */
final class FigureParser {
    private static final int MAX_LENGTH = 2_000;

    /** Figures that each name the next one twice would take very long. */
    private static final int MAX_LEAVES = 300;

    private static final Set<String> AGGREGATES = Set.of("SUM", "AVERAGE", "MIN", "MAX", "COUNT", "FIRST", "LAST");

    private final DatasetContract own;
    private final List<DatasetContract> others;
    private final List<String> open = new ArrayList<>();
    private final Set<Message> notes = new LinkedHashSet<>();
    private int count;

    FigureParser(DatasetContract own, List<DatasetContract> others) {
        this.own = own;
        this.others = List.copyOf(others);
    }

    /** The datasets that a text may mean. A name goes before a title, and that before a folder. */
    static List<DatasetContract> called(String written, List<DatasetContract> all) {
        return Stream.<Function<DatasetContract, String>>of(
                        DatasetContract::dataset, DatasetContract::title, DatasetContract::folder)
                .map(name -> all.stream()
                        .filter(one -> name.apply(one).equalsIgnoreCase(written))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    Figure parse(String formula) {
        if (formula.length() > MAX_LENGTH) {
            throw new FormulaException(Message.of("figure.too-long"));
        }
        Node root = Parser.parse(formula);
        Map<Node, Figure.Leaf> leaves = new LinkedHashMap<>();
        Evaluator.check(root, node -> {
            if (!isName(node) && !isAggregate(node)) {
                return false;
            }
            if (++count > MAX_LEAVES) {
                throw node.mistake(Message.of("figure.too-long"));
            }
            leaves.put(node, isName(node) ? bare(node) : parserOf(node).call(node));
            return true;
        });
        return new Figure(formula, root, Collections.unmodifiableMap(leaves), own, others, List.copyOf(notes));
    }

    static boolean isName(Node node) {
        return node.kind() == Kind.NAME || node.kind() == Kind.DATASET;
    }

    /** {@code MAX([x]; [y] > 0)} goes over rows, and {@code MAX(SUM([x]); 0)} over its two values. */
    private static boolean isAggregate(Node node) {
        return node.kind() == Kind.WORD
                && AGGREGATES.contains(node.text())
                && node.parts().stream().skip(1).allMatch(AggregateParser::isCondition);
    }

    private Figure.Leaf bare(Node name) {
        if (name.kind() == Kind.DATASET) {
            return parserOf(name).only(name);
        }
        for (NamedFigure figure : own.overview().summaries().figures()) {
            if (figure.name().equalsIgnoreCase(name.text().strip())) {
                return named(figure, name);
            }
        }
        return own.formulaNames().find(name.text()).isEmpty()
                ? new Figure.Parameter(name.text())
                : parserOf(name).only(name);
    }

    private Figure.Leaf named(NamedFigure figure, Node place) {
        if (open.contains(figure.name())) {
            throw place.mistake(Message.of("figure.cycle").with("name", figure.name()));
        }
        open.add(figure.name());
        try {
            return new Figure.Named(parse(figure.formula()));
        } catch (FormulaException e) {
            throw open.size() > 1
                    ? e
                    : place.mistake(Message.of("figure.in")
                            .with("name", figure.name())
                            .with("message", e.mistake().message()));
        } finally {
            open.remove(figure.name());
        }
    }

    /** The first column of an aggregate says which dataset it reads. */
    private AggregateParser parserOf(Node aggregate) {
        return new AggregateParser(
                own, names(aggregate).findFirst().map(this::datasetOf).orElse(own), this::datasetOf, notes::add);
    }

    static Stream<Node> names(Node node) {
        return isName(node) ? Stream.of(node) : node.parts().stream().flatMap(FigureParser::names);
    }

    private DatasetContract datasetOf(Node name) {
        List<DatasetContract> found = name.kind() == Kind.DATASET ? called(name.text(), others) : List.of(own);
        if (found.isEmpty()) {
            throw name.mistake(Message.of("figure.unknown-dataset")
                    .with("dataset", name.text())
                    .with(
                            "hint",
                            Phrases.didYouMean(
                                    name.text(),
                                    others.stream().map(DatasetContract::title).toList())));
        }
        if (found.size() > 1) {
            throw name.mistake(Message.of("formula.ambiguous")
                    .with("name", name.text())
                    .with(
                            "names",
                            found.stream()
                                    .map(DatasetContract::dataset)
                                    .map(FormulaText::bracketed)
                                    .toList()));
        }
        return found.get(0).dataset().equals(own.dataset()) ? own : found.get(0);
    }
}
