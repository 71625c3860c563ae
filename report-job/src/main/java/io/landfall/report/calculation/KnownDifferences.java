package io.landfall.report.calculation;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.poi.ss.formula.eval.BlankEval;
import org.apache.poi.ss.formula.eval.NumberEval;
import org.apache.poi.ss.formula.eval.StringEval;
import org.apache.poi.ss.formula.eval.StringValueEval;
import org.apache.poi.ss.formula.eval.ValueEval;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.util.SheetUtil;

/** The arguments for which a function of POI differs from a spreadsheet's, though it agrees for all others. */
final class KnownDifferences {
    /** Binary fractions leave less than this when equal amounts are subtracted. Spreadsheets make it zero. */
    private static final double NOISE = 1e-6;

    /** POI subtracts from 1, so a smaller probability loses its digits. */
    private static final double MIN_TAIL = 1e-6;

    private static final MathContext SPREADSHEET_DIGITS = new MathContext(15);

    private final BiPredicate<Term, Predicate<ValueEval>> all;
    private final boolean isRussian;

    /** Takes the test whether all values of a term meet a condition. */
    KnownDifferences(BiPredicate<Term, Predicate<ValueEval>> all, boolean isRussian) {
        this.isRussian = isRussian;
        this.all = all;
    }

    boolean noneIn(Term call) {
        List<Term> arguments = call.arguments();
        if (arguments.isEmpty()) {
            return true;
        }
        Term first = arguments.get(0);
        Term last = arguments.get(arguments.size() - 1);
        return switch (call.operation()) {
            case "-" -> arguments.size() == 2 || !first.operation().equals("^"); // Excel negates first
            case "=", "<>", "<", "<=", ">", ">=" ->
                !last.text().equals("0") || !isDifference(first) || numbers(first, x -> x == 0 || Math.abs(x) > NOISE);
            case "SEARCH" -> all.test(first, value -> !Criteria.hasWildcard(value));
            case "CHAR" -> numbers(first, code -> code < 128 || code == 160);
            case "ROMAN" -> arguments.size() == 2;
            case "TEXT" ->
                all.test(first, value -> !(value instanceof BlankEval))
                        && all.test(
                                call,
                                value -> !(value instanceof StringEval text
                                        && text.getStringValue().matches("-[0.]+%?")));
            case "EDATE", "WORKDAY" -> numbers(first, day -> day == Math.rint(day));
            case "WEEKNUM" -> arguments.size() == 1 || numbers(last, system -> system <= 2);
            case "CEILING", "FLOOR", "CEILING.MATH", "FLOOR.MATH", "CEILING.PRECISE", "FLOOR.PRECISE" ->
                numbers(
                        first,
                        x -> arguments.size() == 1
                                ? !isAlmostMultiple(x, 1)
                                : numbers(arguments.get(1), step -> !isAlmostMultiple(x, step)));
            case "MINIFS", "MAXIFS" -> hasOnlyNumbers(first) || numbers(call, x -> x != 0); // empty cells count as 0
            case "NUMBERVALUE" -> readsNumber(call);
            case "DATEVALUE" -> texts(first, text -> text.matches("20\\d\\d-\\d\\d-\\d\\d")) && isFinite(call);
            case "TIMEVALUE" ->
                texts(first, text -> text.matches("([01]?\\d|2[0-3])(:[0-5]\\d){1,2}")) && isFinite(call);
            case "FIXED" -> !isRussian && hasOnlyNumbers(first) && texts(call, text -> !text.matches("-[0.]+"));
            case "GCD", "LCM", "FACTDOUBLE" -> arguments.stream().allMatch(this::isCount) && isCount(call);
            case "DEC2BIN", "DEC2HEX" -> arguments.size() == 1 && isCount(first) && texts(call, text -> true);
            case "ASINH" -> numbers(first, x -> x > NOISE) && isFinite(call);
            case "ACOSH", "ATANH", "SQRTPI", "STANDARDIZE", "DELTA", "MIRR", "MDETERM" ->
                arguments.stream().allMatch(this::hasOnlyNumbers) && isFinite(call);
            case "DSUM", "DAVERAGE", "DCOUNT", "DMAX", "DMIN" -> hasPlainCriteria(last) && isFinite(call);
            case "BIN2DEC" -> texts(first, text -> text.matches("[01]{1,9}"));
            case "NORM.DIST", "NORM.INV", "NORM.S.INV", "POISSON", "POISSON.DIST" -> isFinite(call);
            case "TDIST", "T.DIST.2T", "T.DIST.RT" -> isFinite(call) && numbers(call, x -> x > MIN_TAIL);
            case "HEX2DEC", "OCT2DEC" -> texts(first, text -> text.matches("\\p{XDigit}{1,9}"));
            case "PEARSON",
                    "COVAR",
                    "COVARIANCE.P",
                    "COVARIANCE.S",
                    "FORECAST.LINEAR",
                    "SUMX2MY2",
                    "SUMX2PY2",
                    "SUMXMY2",
                    "STDEVA",
                    "STDEVPA",
                    "VARA",
                    "VARPA" -> arguments.stream().allMatch(this::hasOnlyNumbers) && isFinite(call);
            case "CORREL", "SLOPE", "INTERCEPT", "FORECAST" ->
                arguments.stream().allMatch(this::hasOnlyNumbers);
            case "RANK" ->
                hasOnlyNumbers(first) && numbers(first, x -> !numbers(arguments.get(1), other -> other != x));
            case "SUMPRODUCT" ->
                first.area().filter(area -> area.shape().equals(List.of(1, 1))).isEmpty()
                        || arguments.stream().allMatch(one -> all.test(one, value -> !(value instanceof StringEval)));
            default -> true;
        };
    }

    /** Whether the text is a plain number with the given separators, or else the language's, and POI has found that number. */
    private boolean readsNumber(Term call) {
        List<Term> arguments = call.arguments();
        String decimal = separator(arguments, 1, isRussian ? "," : ".");
        String group = separator(arguments, 2, isRussian || decimal.equals(",") ? " " : ",");
        if (decimal.length() != 1 || group.length() != 1 || decimal.equals(group)) {
            return false;
        }
        String form = "-?\\d{1,15}(" + Pattern.quote(group) + "\\d{3}){0,5}(" + Pattern.quote(decimal) + "\\d+)?";
        return hasOnlyNumbers(call)
                && texts(
                        arguments.get(0),
                        text -> text.matches(form)
                                && numbers(
                                        call,
                                        x -> x
                                                == Double.parseDouble(
                                                        text.replace(group, "").replace(decimal, "."))));
    }

    private static String separator(List<Term> arguments, int index, String usual) {
        return index < arguments.size()
                ? FormulaText.literal(arguments.get(index).text()).orElse("")
                : usual;
    }

    private boolean texts(Term term, Predicate<String> condition) {
        return all.test(term, value -> value instanceof StringValueEval text && condition.test(text.getStringValue()));
    }

    private static boolean isDifference(Term term) {
        return !term.isArray()
                && (term.operation().equals("-")
                        || term.area()
                                .map(area -> SheetUtil.getCell(
                                        area.sheet(),
                                        area.cells().getFirstRow(),
                                        area.cells().getFirstColumn()))
                                .filter(cell -> cell.getCellType() == CellType.FORMULA
                                        && cell.getCellFormula().contains("-"))
                                .isPresent());
    }

    private static boolean isAlmostMultiple(double number, double step) {
        BigDecimal shown = BigDecimal.valueOf(number).round(SPREADSHEET_DIGITS);
        return step != 0
                && shown.doubleValue() != number
                && shown.remainder(BigDecimal.valueOf(step)).signum() == 0;
    }

    /** Whether headers stand above one row of comparisons with integers, or of words without digits and wildcards. */
    private static boolean hasPlainCriteria(Term criteria) {
        return criteria.area()
                .filter(area -> area.shape().get(0) == 2)
                .filter(area -> area.values()
                        .skip(area.shape().get(1))
                        .allMatch(value -> value instanceof StringEval text
                                && text.getStringValue().matches("[<>]=?\\d{1,9}|\\p{L}[\\p{L} ]*")))
                .isPresent();
    }

    private boolean isCount(Term term) {
        return hasOnlyNumbers(term) && numbers(term, x -> x >= 0 && x == (int) x);
    }

    private boolean isFinite(Term call) {
        return all.test(call, value -> value instanceof NumberEval number && Double.isFinite(number.getNumberValue()));
    }

    private boolean hasOnlyNumbers(Term term) {
        return all.test(term, NumberEval.class::isInstance);
    }

    private boolean numbers(Term term, DoublePredicate condition) {
        return all.test(
                term, value -> !(value instanceof NumberEval number) || condition.test(number.getNumberValue()));
    }
}
