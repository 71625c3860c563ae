package io.landfall.report.calculation;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.poi.ss.formula.eval.BlankEval;
import org.apache.poi.ss.formula.eval.BoolEval;
import org.apache.poi.ss.formula.eval.ErrorEval;
import org.apache.poi.ss.formula.eval.NumberEval;
import org.apache.poi.ss.formula.eval.StringEval;
import org.apache.poi.ss.formula.eval.StringValueEval;
import org.apache.poi.ss.formula.eval.ValueEval;
import org.apache.poi.ss.usermodel.Cell;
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
    private final Cell place;

    /** Takes the test whether all values of a term meet a condition. */
    KnownDifferences(BiPredicate<Term, Predicate<ValueEval>> all, boolean isRussian, Cell place) {
        this.place = place;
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
            case "BIN2DEC" -> texts(first, text -> text.matches("[01]{1,9}"));
            case "T.DIST", "NORM.DIST", "NORM.INV", "NORM.S.INV", "POISSON", "POISSON.DIST" -> isFinite(call);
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
            default -> noneInRare(call, first, last);
        };
    }

    private boolean noneInRare(Term call, Term first, Term last) {
        return switch (call.operation()) {
            case "DSUM", "DAVERAGE", "DCOUNT", "DCOUNTA", "DMAX", "DMIN", "DGET", "DPRODUCT" ->
                new Databases(all, call).agree();
            case "DSTDEV", "DSTDEVP", "DVAR", "DVARP" -> new Databases(all, call).agree() && isFinite(call);
            case "PERCENTRANK", "PERCENTRANK.INC", "PERCENTRANK.EXC" ->
                first.values().isPresent()
                        && number(call, 1, 0, x -> number(call, 2, 3, digits -> hasRank(call, x, (int) digits)));
            case "DOLLAR" ->
                !isRussian && number(call, 0, 0, x -> number(call, 1, 2, digits -> hasDollars(call, x, (int) digits)));
            // POI drops the sign of an integer, and takes one digit too many for tenths and hundredths.
            case "DOLLARDE", "DOLLARFR" ->
                isFinite(call)
                        && number(
                                call,
                                0,
                                0,
                                x -> x == Math.rint(x)
                                        ? x >= 0
                                        : number(
                                                call,
                                                1,
                                                0,
                                                parts -> !Integer.toString((int) parts)
                                                        .matches("10*")));
            case "NORMSDIST" -> hasNoEmpty(call) && numbers(first, x -> x >= 0);
            case "NORMDIST", "NORMINV", "NORMSINV" -> hasNoEmpty(call);
            case "BESSELJ" -> isCount(last) && isFinite(call);
            case "CODE" -> texts(first, text -> text.matches("(?s)\\p{ASCII}.*"));
            case "COMPLEX" ->
                number(call, 0, 0, KnownDifferences::isShort)
                        && number(call, 1, 0, y -> y != -1 && isShort(y))
                        && texts(call, text -> !text.isEmpty() && !(isRussian && text.contains(".")));
            case "IMREAL", "IMAGINARY" ->
                texts(first, text -> text.matches("-?\\d+(\\.\\d+)?([-+](\\d+(\\.\\d+)?)?[ij])?"));
            case "INDEX" -> // POI places a row or column of a matrix anywhere on the sheet
                !Matrices.isCall(first) || all.test(Term.of("COUNT(" + call.text() + ")=1"), BoolEval.TRUE::equals);
            case "ISREF" -> !Matrices.isCall(first) && !first.text().startsWith("{");
            case "SHEET" ->
                first.area().isPresent() || FormulaText.literal(first.text()).isPresent();
            case "SINGLE" ->
                first.area().filter(this::crossesOnce).isPresent()
                        && all.test(call, value -> !(value instanceof ErrorEval));
            case "WORKDAY.INTL" ->
                isCount(first)
                        && number(call, 1, 0, days -> days == Math.rint(days))
                        && number(call, 2, 1, weekend -> weekend >= 1)
                        && (call.arguments().size() < 4
                                || (numbers(last, day -> day == Math.rint(day))
                                        && all.test(last, day -> !(day instanceof StringEval))))
                        && isFinite(call);
            default -> !Matrices.isCall(call) || new Matrices(all).agree(call);
        };
    }

    private boolean hasNoEmpty(Term call) {
        return call.arguments().stream().allMatch(one -> all.test(one, value -> !(value instanceof BlankEval)));
    }

    private boolean crossesOnce(Term.Area area) {
        return area.cells().containsRow(place.getRowIndex())
                ? area.shape().get(1) == 1
                : area.shape().get(0) == 1;
    }

    /** Whether Java writes the number as a spreadsheet does. */
    private static boolean isShort(double number) {
        return Double.toString(number).matches("-?[\\d.]{1,15}");
    }

    /** POI miscounts equal values, and those that are not positive. Excel cuts off the further digits. */
    private boolean hasRank(Term call, double x, int digits) {
        double[] sorted =
                Arrays.stream(call.arguments().get(0).numbers()).sorted().toArray();
        if (sorted.length < 2 || digits < 1 || digits > SPREADSHEET_DIGITS.getPrecision()) {
            return false;
        }
        if (x < sorted[0] || x > sorted[sorted.length - 1]) {
            return all.test(call, ErrorEval.NA::equals);
        }
        int less = (int) Arrays.stream(sorted).filter(other -> other < x).count();
        double position = sorted[less] == x ? less : less - (sorted[less] - x) / (sorted[less] - sorted[less - 1]);
        double rank = call.operation().endsWith("EXC")
                ? (position + 1) / (sorted.length + 1)
                : position / (sorted.length - 1);
        double cut = BigDecimal.valueOf(rank)
                .round(SPREADSHEET_DIGITS)
                .setScale(digits, RoundingMode.DOWN)
                .doubleValue();
        return all.test(call, value -> value instanceof NumberEval found && found.getNumberValue() == cut);
    }

    /** Whether POI has rounded as spreadsheets do: to 15 digits first, and then halves away from zero. */
    private boolean hasDollars(Term call, double amount, int digits) {
        if (digits < -SPREADSHEET_DIGITS.getPrecision() || digits > SPREADSHEET_DIGITS.getPrecision()) {
            return false;
        }
        BigDecimal rounded =
                BigDecimal.valueOf(amount).round(SPREADSHEET_DIGITS).setScale(digits, RoundingMode.HALF_UP);
        String text = String.format(Locale.US, "$%,." + Math.max(0, digits) + "f", rounded.abs());
        return texts(call, (rounded.signum() < 0 ? "(" + text + ")" : text)::equals);
    }

    /** Whether an argument is a number that meets a condition. An empty cell is 0; {@code usual} stands for a missing argument. */
    private boolean number(Term call, int index, double usual, DoublePredicate condition) {
        return index >= call.arguments().size()
                ? condition.test(usual)
                : all.test(
                        call.arguments().get(index),
                        value -> value instanceof NumberEval number
                                ? condition.test(number.getNumberValue())
                                : value instanceof BlankEval && condition.test(0));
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
