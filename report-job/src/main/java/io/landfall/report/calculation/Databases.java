package io.landfall.report.calculation;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.poi.ss.formula.eval.BlankEval;
import org.apache.poi.ss.formula.eval.BoolEval;
import org.apache.poi.ss.formula.eval.ErrorEval;
import org.apache.poi.ss.formula.eval.NumberEval;
import org.apache.poi.ss.formula.eval.StringEval;
import org.apache.poi.ss.formula.eval.ValueEval;

/** Whether POI agrees with Excel on {@code DSUM} and the like. */
final class Databases {
    private static final Pattern COMPARISON = Pattern.compile("([<>]=?|=|<>)-?\\d{1,15}(\\.\\d+)?");
    private static final Pattern WORDS = Pattern.compile("(=|<>)?\\p{L}[^*?~]*|\\*?\\p{L}[\\p{L}\\d ]*\\*");

    private final BiPredicate<Term, Predicate<ValueEval>> all;
    private final Term call;

    /** Takes the test whether all values of a term meet a condition. */
    Databases(BiPredicate<Term, Predicate<ValueEval>> all, Term call) {
        this.all = all;
        this.call = call;
    }

    boolean agree() {
        Optional<Term.Area> table =
                call.arguments().get(0).area().filter(area -> area.shape().get(0) > 1);
        Optional<Term.Area> criteria =
                call.arguments().get(2).area().filter(area -> area.shape().get(0) > 1);
        return table.isPresent()
                && criteria.isPresent()
                && IntStream.range(0, criteria.get().shape().get(1))
                        .allMatch(index -> findsSameRows(
                                table.get(),
                                criteria.get().column(index).values().toList()))
                && hasSameResult(table.get());
    }

    private boolean hasSameResult(Term.Area table) {
        Term field = call.arguments().get(1);
        if (field.text().isBlank()) {
            return call.operation().startsWith("DCOUNT");
        }
        return all.test(field, name -> column(table, name).isPresent())
                && switch (call.operation()) {
                    // POI skips a matching row whose field is empty.
                    case "DGET" ->
                        IntStream.rangeClosed(1, table.shape().get(1))
                                .allMatch(other -> holds(over("DCOUNTA", Integer.toString(other)) + "<="
                                        + over("DCOUNTA", field.text())));
                    case "DAVERAGE" -> holds(over("DCOUNT", field.text()) + ">0");
                    case "DSTDEV", "DSTDEVP", "DVAR", "DVARP" -> holds(over("DCOUNT", field.text()) + ">1");
                    default -> true;
                };
    }

    private String over(String function, String field) {
        return function + "(" + call.arguments().get(0).text() + "," + field + ","
                + call.arguments().get(2).text() + ")";
    }

    private boolean holds(String condition) {
        return all.test(Term.of(condition), BoolEval.TRUE::equals);
    }

    /** The values below a header, or in the column with a number. Empty if POI would skip errors or count logical values. */
    private static Optional<List<ValueEval>> column(Term.Area table, ValueEval field) {
        List<ValueEval> headers = table.edge(true).values().toList();
        return IntStream.range(0, headers.size())
                .filter(at -> field instanceof NumberEval number
                        ? number.getNumberValue() == at + 1
                        : field instanceof StringEval name
                                && headers.get(at) instanceof StringEval header
                                && name.getStringValue().equalsIgnoreCase(header.getStringValue()))
                .mapToObj(at -> table.column(at).values().skip(1).toList())
                .findFirst()
                .filter(values ->
                        values.stream().noneMatch(value -> value instanceof ErrorEval || value instanceof BoolEval));
    }

    /** Takes a header with the criteria below it. */
    private static boolean findsSameRows(Term.Area table, List<ValueEval> criteria) {
        ValueEval header = criteria.get(0);
        Optional<List<ValueEval>> column = header instanceof StringEval ? column(table, header) : Optional.empty();
        return criteria.stream()
                .skip(1)
                .allMatch(criterion -> criterion instanceof BlankEval
                        || column.filter(values -> isPlain(criterion, values)).isPresent());
    }

    private static boolean isPlain(ValueEval criterion, List<ValueEval> values) {
        String text = criterion instanceof StringEval words ? words.getStringValue() : "";
        if (criterion instanceof NumberEval || COMPARISON.matcher(text).matches()) {
            return text.startsWith("<>")
                    ? values.stream().allMatch(NumberEval.class::isInstance)
                    : text.matches("[<>].*") || values.stream().noneMatch(Criteria::isConvertible);
        }
        return WORDS.matcher(text).matches()
                && !Criteria.isConvertible(new StringEval(text.replaceFirst("^(=|<>)", "")))
                && !(text.endsWith("*")
                        && values.stream()
                                .anyMatch(value -> value instanceof StringEval cell
                                        && cell.getStringValue().contains("\n")));
    }
}
