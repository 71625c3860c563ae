package io.landfall.totals.figure;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A formula over a run, a period or a group, with its names resolved. docs/reference/reports/figures.md has the language.
 *
 * @param leaves the parts that {@link Evaluator} does not calculate
 * @param notes where it reads another column than it names
 */
public record Figure(
        String formula,
        Node root,
        Map<Node, Leaf> leaves,
        DatasetContract own,
        List<DatasetContract> others,
        List<Message> notes) {

    /** What a part of a figure stands for: an {@link Aggregate}, another figure, a parameter, or a text of a file or a cell. */
    public sealed interface Leaf permits Aggregate, Named, Parameter, FileName, OfCell {}

    record Named(Figure figure) implements Leaf {}

    record Parameter(String name) implements Leaf {}

    record FileName() implements Leaf {}

    /** A column in an argument of a {@link Scan}. */
    record OfCell(RowTerm term) implements Leaf {}

    /**
     * Parses a figure of a dataset.
     *
     * @param others only those that its author may see; any other is as unknown as one that does not exist
     * @throws FormulaException at the first mistake
     */
    public static Figure parse(String formula, DatasetContract own, List<DatasetContract> others) {
        return new FigureParser(own, others).parse(formula);
    }

    /**
     * The {@code _row} at which {@code FIRST} with some conditions reads a run. It takes at least one.
     *
     * @throws FormulaException at the first mistake
     */
    public static Figure firstRow(List<Node> conditions, DatasetContract own) {
        Token place = conditions.get(0).token();
        Node[] parts = Stream.concat(Stream.of(Node.of(Kind.WORD, "SECONDS", place)), conditions.stream())
                .toArray(Node[]::new);
        Node root = Node.of(Kind.WORD, "FIRST", place, parts);
        Aggregate first = new AggregateParser(own, own, new FigureParser(own, List.of())).call(root, Map.of());
        Aggregate row = new Aggregate(
                first.rules(), first.kind(), RowTerm.ROW, first.named(), first.conditions(), first.scan());
        return new Figure("", root, Map.of(root, row), own, List.of(), List.of());
    }

    /** Whether a part of a formula can choose the rows of an aggregate. */
    public static boolean isCondition(Node node) {
        return AggregateParser.isCondition(node);
    }

    /** The formula of the total that the contract gives a column. */
    public static String totalOf(DatasetContract contract, String column) {
        return (contract.overview().summaries().means().containsKey(column) ? "AVERAGE(" : "SUM(")
                + FormulaText.bracketed(contract.formulaNames().spelling(column)) + ")";
    }

    /** The formula to store: it has the names of datasets, since another dataset may get the same title later. */
    public String pinned() {
        return withDatasets(formula, others, DatasetContract::dataset);
    }

    /** A stored formula for people, with the titles of datasets unless these are ambiguous. */
    public static String titled(String formula, List<DatasetContract> others) {
        return withDatasets(
                formula,
                others,
                other -> FigureParser.called(other.title(), others).equals(List.of(other))
                        ? other.title()
                        : other.dataset());
    }

    private static String withDatasets(
            String formula, List<DatasetContract> others, Function<DatasetContract, String> name) {
        return FormulaText.withDatasets(formula, written -> {
            List<DatasetContract> found = FigureParser.called(written, others);
            return found.size() == 1 ? name.apply(found.get(0)) : written;
        });
    }

    /** The names of the other datasets that it reads, also through named figures. */
    public List<String> datasets() {
        return all(Aggregate.class)
                .map(Aggregate::dataset)
                .filter(name -> !name.equals(own.dataset()))
                .distinct()
                .toList();
    }

    /** The names that are neither columns nor figures. Only the files show whether they have such parameters. */
    public List<String> parameters() {
        return all(Parameter.class).map(Parameter::name).distinct().toList();
    }

    /** The columns of its own dataset that it aggregates. */
    public List<String> columns() {
        return columnsOf(own.dataset());
    }

    /** The same for any dataset. */
    public List<String> columnsOf(String dataset) {
        return all(Aggregate.class)
                .filter(aggregate -> aggregate.dataset().equals(dataset))
                .flatMap(Aggregate::columns)
                .distinct()
                .toList();
    }

    /**
     * Something that a figure reads.
     *
     * @param column empty for the rows as such
     * @param phase empty for the whole run
     */
    public record Input(Optional<String> column, Optional<String> phase) {}

    /** What its aggregates and their conditions read: first the columns of each, then its rows. */
    public List<Input> inputs() {
        Optional<String> phases = Recording.of(own)
                .flatMap(Recording::phase)
                .or(() -> own.evaluation().phases().stream().map(Phases::column).findFirst());
        return all(Aggregate.class)
                .flatMap(aggregate -> aggregate.inputs(phases))
                .distinct()
                .toList();
    }

    /**
     * The way in which further readings can move it: 1 for a plain {@code MAX}, -1 for a plain {@code MIN}, and 0 if either way. A plain
     * one has no other aggregate in it, and no condition but its phase.
     */
    public int direction() {
        if (leaves.get(root) instanceof Named named) {
            return named.figure().direction();
        }
        return leaves.get(root) instanceof Aggregate aggregate ? aggregate.direction() : 0;
    }

    /** The unit of its column, if it is one aggregate of one column; else empty. */
    public String unit() {
        if (leaves.get(root) instanceof Named named) {
            return named.figure().unit();
        }
        return leaves.get(root) instanceof Aggregate aggregate ? aggregate.unit() : "";
    }

    /** Those in a part of its formula, also through named figures. */
    Stream<Aggregate> aggregatesIn(Node part) {
        Leaf leaf = leaves.get(part);
        if (leaf instanceof Named named) {
            return named.figure().all(Aggregate.class);
        }
        return leaf instanceof Aggregate aggregate
                ? Stream.of(aggregate)
                : part.parts().stream().flatMap(this::aggregatesIn);
    }

    <T extends Leaf> Stream<T> all(Class<T> kind) {
        return leaves.values().stream()
                .flatMap(leaf -> Stream.concat(
                        Stream.of(leaf).filter(kind::isInstance).map(kind::cast),
                        figuresIn(leaf).flatMap(figure -> figure.all(kind))));
    }

    private static Stream<Figure> figuresIn(Leaf leaf) {
        if (leaf instanceof Named named) {
            return Stream.of(named.figure());
        }
        return leaf instanceof Aggregate aggregate ? aggregate.scan().stream().flatMap(Scan::figures) : Stream.empty();
    }
}
