package io.landfall.contract.internal.summary;

import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Parser;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * An equation that the figures of a fixed form obey: {@code [300] = [100] - [200]} in each column, {@code [share] = [fact] / [plan]}
 * in each line, {@code [01; headcount] = [16; total]} between single cells, or {@code [so_far] = YTD([fact])} over the periods of a year.
 *
 * @param target the line, column or cell on the left
 * @param inputs the lines, columns or cells on the right, by their names as they are written
 */
public record FormFormula(String text, Over over, String target, Node expression, Map<String, String> inputs) {
    /** Characters of one formula. */
    public static final int MAX_LENGTH = 20_000;

    /** Enough for a sum of all lines; limits the depth of recursion. */
    private static final int MAX_TOKENS = 450;

    /** What a formula reads. */
    public enum Over {
        LINES,
        COLUMNS,
        CELLS,
        PERIODS
    }

    /** Where a line meets a column. */
    public record Cell(String line, String column) {
        /** As a formula calls it. */
        public String name() {
            return line + "; " + column;
        }

        /** Splits a name at the first semicolon that a known column follows. */
        private static Optional<Cell> of(String name, Predicate<String> isColumn) {
            return IntStream.range(0, name.length())
                    .filter(at -> name.charAt(at) == ';')
                    .mapToObj(at -> new Cell(
                            name.substring(0, at).strip(),
                            name.substring(at + 1).strip()))
                    .filter(cell -> isColumn.test(cell.column()))
                    .findFirst();
        }
    }

    /**
     * Reads an equation. It is about columns if all its names are columns, and about cells if all end with a column.
     *
     * @param lines as {@link FixedForm#linesByKey} gives them
     * @param columns the names of the columns with numbers
     * @throws FormulaException if it has a mistake
     */
    public static FormFormula parse(String text, Map<String, String> lines, List<String> columns) {
        if (text.length() > MAX_LENGTH || FormulaText.tokens(text).size() > MAX_TOKENS) {
            throw new FormulaException(Message.of("formula.too-complex"));
        }
        Node whole = Parser.parse(text);
        List<String> names = FormulaText.names(text);
        if (!is(whole, Kind.SIGN, "=") || whole.part(0).kind() != Kind.NAME || names.size() < 2) {
            throw new FormulaException(Message.of("arithmetic.no-equation"));
        }
        Over over = over(names, columns);
        Map<String, String> inputs = new LinkedHashMap<>();
        for (String name : names) {
            String meant = meant(name, over, lines, columns).orElse(null);
            if (meant != null) {
                inputs.put(name, meant);
            } else if (!columns.contains(name)
                    && meant(name, Over.CELLS, lines, columns).isEmpty()) {
                throw new FormulaException(Message.of("arithmetic.unknown").with("name", name));
            }
        }
        String target = inputs.remove(names.get(0));
        Node right = whole.part(1);
        if (target == null
                || inputs.size() + 1 < names.size()
                || has(right, node -> is(node, Kind.NAME, names.get(0)))) {
            throw new FormulaException(Message.of("arithmetic.no-equation"));
        }
        if (over == Over.COLUMNS && is(right, Kind.WORD, "YTD")) {
            right.require(1, 2);
            if (right.part(0).kind() != Kind.NAME || !firstMonth(right).matches("[1-9]|1[0-2]")) {
                throw new FormulaException(Message.of("arithmetic.bad-year"));
            }
            return new FormFormula(text, Over.PERIODS, target, right, inputs);
        }
        Evaluator.check(right, node -> node.kind() == Kind.NAME);
        return new FormFormula(text, over, target, right, inputs);
    }

    private static Over over(List<String> names, List<String> columns) {
        if (columns.containsAll(names)) {
            return Over.COLUMNS;
        }
        return names.stream().allMatch(name -> Cell.of(name, columns::contains).isPresent()) ? Over.CELLS : Over.LINES;
    }

    private static Optional<String> meant(String name, Over over, Map<String, String> lines, List<String> columns) {
        return switch (over) {
            case LINES -> Optional.ofNullable(lines.get(FixedForm.key(name)));
            case COLUMNS, PERIODS -> Optional.of(name);
            case CELLS ->
                Cell.of(name, columns::contains)
                        .flatMap(cell -> meant(cell.line(), Over.LINES, lines, columns)
                                .map(line -> new Cell(line, cell.column()).name()));
        };
    }

    /** The cell that its target or an input means, where the formula applies to the given one. */
    public Cell cell(String name, Cell at) {
        return switch (over) {
            case LINES -> new Cell(name, at.column());
            case COLUMNS, PERIODS -> new Cell(at.line(), name);
            case CELLS -> cell(name);
        };
    }

    /** Of a formula of cells: its target or an input. */
    public static Cell cell(String name) {
        return Cell.of(name, column -> !column.contains(";")).orElseThrow();
    }

    /** The cells that it reads, where it applies to the given one. */
    public List<Cell> reads(Cell at) {
        return inputs.values().stream().map(input -> cell(input, at)).toList();
    }

    /** A formula with other names for its columns; unchanged unless each of its names is or ends with one of this map. */
    public static String renamed(String text, Map<String, String> columns) {
        return switch (over(FormulaText.names(text), List.copyOf(columns.keySet()))) {
            case LINES -> text;
            case COLUMNS, PERIODS -> FormulaText.renamed(text, name -> columns.getOrDefault(name, name));
            case CELLS ->
                FormulaText.renamed(
                        text,
                        name -> Cell.of(name, columns::containsKey)
                                .map(cell -> new Cell(cell.line(), columns.getOrDefault(cell.column(), cell.column()))
                                        .name())
                                .orElse(name));
        };
    }

    /** The names in a formula, but of a cell only its column. */
    public static List<String> namesWithoutLinesOfCells(String text, Predicate<String> isColumn) {
        return FormulaText.names(text).stream()
                .map(name -> Cell.of(name, isColumn).map(Cell::column).orElse(name))
                .toList();
    }

    /** The right side, given the values of its inputs. An absent one is 0. Empty after a division by zero. */
    public Optional<BigDecimal> value(Map<String, BigDecimal> values) {
        return Evaluator.evaluate(
                        expression,
                        node -> Optional.ofNullable(inputs.get(node.text()))
                                .filter(any -> node.kind() == Kind.NAME)
                                .map(input -> Value.of(values.getOrDefault(input, BigDecimal.ZERO))))
                .number();
    }

    /** Of a year to date: the column that it adds up. */
    public String monthly() {
        return expression.part(0).text();
    }

    /** Of a year to date: the month in which the year begins, from 1. */
    public int firstMonth() {
        return Integer.parseInt(firstMonth(expression));
    }

    private static String firstMonth(Node call) {
        return call.parts().size() == 1 ? "1" : call.part(1).text();
    }

    /** Whether it only adds. */
    public boolean isSum() {
        return !has(
                expression,
                node -> node.kind() != Kind.NAME && !is(node, Kind.SIGN, "+") && !is(node, Kind.WORD, "SUM"));
    }

    /** Whether it divides by a figure, so that its values can't be added. */
    public boolean isRatio() {
        return has(expression, node -> is(node, Kind.SIGN, "/") && has(node.part(1), part -> part.kind() == Kind.NAME));
    }

    private static boolean is(Node node, Kind kind, String text) {
        return node.kind() == kind && node.text().equals(text);
    }

    private static boolean has(Node node, Predicate<Node> wanted) {
        for (Node part : node.parts()) {
            if (has(part, wanted)) {
                return true;
            }
        }
        return wanted.test(node);
    }
}
