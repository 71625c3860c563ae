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
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the leaves of one figure, and what their names mean. */
final class FigureParser {
    private static final int MAX_LENGTH = 2_000;

    /** Figures that each name the next one twice would take very long. */
    private static final int MAX_LEAVES = 300;

    private static final Set<String> ALSO_OF_VALUES = Set.of("SUM", "AVERAGE", "MIN", "MAX");
    private static final Set<String> ONLY_OVER_ROWS =
            Set.of("COUNT", "FIRST", "LAST", "MEDIAN", "PERCENTILE", "STDEV", "RMS", "DURATION", "INTEGRAL");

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
        Map<Node, Figure.Leaf> leaves =
                part(root, own, Map.of(), any -> Optional.empty()).leaves();
        return new Figure(formula, root, leaves, own, others, List.copyOf(notes));
    }

    /**
     * A part of a formula as a figure.
     *
     * @param named what the aggregate around it names; that also holds for the aggregates of the same dataset in the part
     * @param columns gives the names that are columns of the aggregate around it
     */
    Figure part(
            Node root, DatasetContract around, Map<String, String> named, Function<Node, Optional<RowTerm>> columns) {
        Map<Node, Figure.Leaf> leaves = new LinkedHashMap<>();
        Evaluator.check(root, node -> {
            if (!isLeaf(node)) {
                return false;
            }
            if (++count > MAX_LEAVES) {
                throw node.mistake(Message.of("figure.too-long"));
            }
            if (isName(node)) {
                leaves.put(
                        node,
                        columns.apply(node).<Figure.Leaf>map(Figure.OfCell::new).orElseGet(() -> bare(node)));
            } else if (isAggregate(node)) {
                AggregateParser parser = parserOf(node);
                leaves.put(
                        node, parser.call(node, parser.read().dataset().equals(around.dataset()) ? named : Map.of()));
            } else {
                node.require(0, 0);
                leaves.put(node, new Figure.FileName());
            }
            return true;
        });
        return new Figure("", root, Collections.unmodifiableMap(leaves), own, others, List.of());
    }

    static boolean isLeaf(Node node) {
        return isName(node) || isAggregate(node) || isCall(node, "FILE");
    }

    static boolean isName(Node node) {
        return node.kind() == Kind.NAME || node.kind() == Kind.DATASET;
    }

    static boolean isCall(Node node, String function) {
        return node.kind() == Kind.WORD && node.text().equals(function);
    }

    /** {@code MAX([x]; [y] > 0)} goes over rows, and {@code MAX(SUM([x]); 0)} over its two values. */
    static boolean isAggregate(Node node) {
        return node.kind() == Kind.WORD
                && (ONLY_OVER_ROWS.contains(node.text())
                        || (ALSO_OF_VALUES.contains(node.text())
                                && node.parts().stream().skip(1).allMatch(AggregateParser::isCondition)));
    }

    boolean isFigure(Node name) {
        return own.overview().summaries().figures().stream()
                .anyMatch(figure -> figure.name().equalsIgnoreCase(name.text().strip()));
    }

    void note(Message note) {
        notes.add(note);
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
        Stream<Node> names = isName(aggregate)
                ? Stream.of(aggregate)
                : aggregate.parts().stream().flatMap(FigureParser::leaves).filter(FigureParser::isName);
        return new AggregateParser(own, names.findFirst().map(this::datasetOf).orElse(own), this);
    }

    /** The outermost leaves, and the calls of SECONDS beside them. */
    static Stream<Node> leaves(Node node) {
        return isLeaf(node) || isCall(node, "SECONDS")
                ? Stream.of(node)
                : node.parts().stream().flatMap(FigureParser::leaves);
    }

    static Stream<Node> names(Node node) {
        return isName(node) ? Stream.of(node) : node.parts().stream().flatMap(FigureParser::names);
    }

    DatasetContract datasetOf(Node name) {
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
