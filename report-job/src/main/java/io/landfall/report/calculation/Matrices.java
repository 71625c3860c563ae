package io.landfall.report.calculation;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.poi.ss.formula.eval.BoolEval;
import org.apache.poi.ss.formula.eval.NumberEval;
import org.apache.poi.ss.formula.eval.ValueEval;

/** Whether POI agrees with a spreadsheet on a function that returns rows and columns. */
final class Matrices {
    static final List<Integer> ONE_VALUE = List.of(1, 1);

    private static final Set<String> FUNCTIONS = Set.of("TREND", "MMULT", "MINVERSE", "TRANSPOSE", "FREQUENCY");
    private static final Set<String> READERS = Set.of("SUM", "MIN", "MAX", "AVERAGE", "COUNT", "SUMPRODUCT", "INDEX");

    /** The part of a column that the others must leave unexplained. With less, POI divides by rounding errors. */
    private static final double MIN_INDEPENDENCE = 1e-6;

    private final BiPredicate<Term, Predicate<ValueEval>> all;

    /** Takes the test whether all values of a term meet a condition. */
    Matrices(BiPredicate<Term, Predicate<ValueEval>> all) {
        this.all = all;
    }

    static boolean isCall(Term term) {
        return FUNCTIONS.contains(term.operation());
    }

    static boolean isTakenBy(Term call) {
        return isCall(call) || READERS.contains(call.operation());
    }

    /** Whether POI gives an ordinary formula the first value of the result, as a spreadsheet does. */
    static boolean startsInItsCell(Term formula) {
        return Set.of("TREND", "FREQUENCY").contains(formula.operation());
    }

    /** The numbers of rows and columns. */
    static List<Integer> shape(Term term) {
        List<Term> arguments = term.arguments();
        return switch (term.operation()) {
            case "MMULT" -> List.of(rows(arguments.get(0)), columns(arguments.get(1)));
            case "MINVERSE", "TRANSPOSE" -> List.of(columns(arguments.get(0)), rows(arguments.get(0)));
            case "FREQUENCY" -> List.of(Math.max(1, arguments.get(1).numbers().length) + 1, 1);
            case "TREND" ->
                variables(term) > 1
                        ? List.of(rows(given(term, 2).orElse(arguments.get(0))), 1)
                        : shape(given(term, 2).orElse(arguments.get(0)));
            default -> {
                String[] lines = term.text().split(";", -1);
                yield term.text().startsWith("{")
                        ? List.of(lines.length, lines[0].split(",", -1).length)
                        : term.area().map(Term.Area::shape).orElse(ONE_VALUE);
            }
        };
    }

    private static int rows(Term term) {
        return shape(term).get(0);
    }

    private static int columns(Term term) {
        return shape(term).get(1);
    }

    private static Optional<Term> given(Term call, int index) {
        return call.arguments().stream()
                .skip(index)
                .findFirst()
                .filter(term -> !term.text().isBlank());
    }

    private static int variables(Term trend) {
        return columns(trend.arguments().get(0)) == 1
                ? given(trend, 1).map(Matrices::columns).orElse(1)
                : 1;
    }

    boolean agree(Term call) {
        Term first = call.arguments().get(0);
        Term last = call.arguments().get(call.arguments().size() - 1);
        boolean hasResult = all.test(Term.of("SUM(" + call.text() + ")"), NumberEval.class::isInstance);
        return hasResult
                && switch (call.operation()) {
                    case "MMULT", "TRANSPOSE" -> hasOnlyNumbers(first) && hasOnlyNumbers(last);
                    case "MINVERSE" -> hasOnlyNumbers(first) && isIndependent(first, false);
                    case "FREQUENCY" ->
                        first.values().isPresent() && !isCall(last) && hasOnlyNumbers(last) && ascends(last.numbers());
                    default -> hasTrend(call, first);
                };
    }

    /** POI leaves out other cells, so that the numbers after them move. */
    private boolean hasOnlyNumbers(Term term) {
        boolean mayBeRange = Set.of("INDEX", "OFFSET", "INDIRECT", "IF", "CHOOSE", "XLOOKUP", ":")
                .contains(term.operation());
        return isCall(term) || (!mayBeRange && all.test(term, NumberEval.class::isInstance));
    }

    private static boolean ascends(double[] bounds) {
        return IntStream.range(1, bounds.length).allMatch(at -> bounds[at - 1] < bounds[at]);
    }

    private boolean hasTrend(Term call, Term known) {
        boolean hasConstant = given(call, 3)
                .filter(flag -> all.test(flag, BoolEval.FALSE::equals))
                .isEmpty();
        return IntStream.range(0, 3)
                        .allMatch(
                                at -> given(call, at).map(this::hasOnlyNumbers).orElse(true))
                && (variables(call) == 1 || shape(call).equals(ONE_VALUE))
                && given(call, 1)
                        .map(x -> variables(call) > 1
                                ? isIndependent(x, hasConstant)
                                : shape(x).equals(shape(known))
                                        && Arrays.stream(x.numbers()).distinct().count() > 1)
                        .orElse(true);
    }

    /** Whether no column is a combination of the others, by the Gram-Schmidt process. */
    private static boolean isIndependent(Term matrix, boolean withConstant) {
        double[] numbers = matrix.numbers();
        int width = columns(matrix);
        double[][] basis = new double[width + (withConstant ? 1 : 0)][numbers.length / width];
        for (int index = 0; index < basis.length; index++) {
            int at = index;
            double[] column = basis[at];
            Arrays.setAll(column, row -> at == width ? 1 : numbers[row * width + at]);
            double length = Math.sqrt(product(column, column));
            for (double[] before : Arrays.copyOf(basis, at)) {
                double share = product(column, before) / product(before, before);
                Arrays.setAll(column, row -> column[row] - share * before[row]);
            }
            if (Math.sqrt(product(column, column)) <= MIN_INDEPENDENCE * length) {
                return false;
            }
        }
        return true;
    }

    private static double product(double[] left, double[] right) {
        return IntStream.range(0, left.length)
                .mapToDouble(at -> left[at] * right[at])
                .sum();
    }
}
