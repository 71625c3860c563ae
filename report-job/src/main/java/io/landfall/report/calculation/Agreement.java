package io.landfall.report.calculation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.formula.WorkbookEvaluator;
import org.apache.poi.ss.formula.eval.BlankEval;
import org.apache.poi.ss.formula.eval.BoolEval;
import org.apache.poi.ss.formula.eval.ErrorEval;
import org.apache.poi.ss.formula.eval.NumberEval;
import org.apache.poi.ss.formula.eval.OperandResolver;
import org.apache.poi.ss.formula.eval.StringEval;
import org.apache.poi.ss.formula.eval.ValueEval;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;

/**
 * Decides whether the value that POI has calculated for a cell is that of a spreadsheet. POI knows no language and little of arrays,
 * so this depends on the functions and on what they have to convert.
 */
final class Agreement {
    private static final Set<String> OVER_ARRAYS = Set.of("SUM", "MIN", "MAX", "SUMPRODUCT");
    private static final Set<String> OF_ONE_ROW =
            Set.of("IF", "IFERROR", "AND", "OR", "ABS", "INT", "ROUND", "ROUNDUP", "ROUNDDOWN", "MIN", "MAX");

    /** POI calculates the operators before this function over whole ranges. */
    private static final Pattern ARRAY_MODE = Pattern.compile("(?i)INDEX\\(");

    private static final Pattern OF_CALENDAR = Pattern.compile("YEAR|MONTH|WEEK|DAY|DATE|NOW");
    private static final Pattern NUMBER_FORMAT = Pattern.compile("\\$?(#,##0|0+)(\\.0+)?%?");
    private static final Pattern DATE_FORMAT =
            Pattern.compile("(?i)((dd?|mm?|yy|yyyy)([-./ ]|$)){1,3}(hh:mm(:ss)?)?|hh:mm(:ss)?");
    private static final Pattern DATE_IN_WORDS = Pattern.compile("(?i)((d{1,4}|m{1,4}|yy|yyyy)(,? |-|$)){1,4}");

    private final XSSFCell cell;
    private final WorkbookEvaluator evaluator;
    private final boolean isRussian;
    private boolean dependsOnValues;
    private boolean hasSumProduct;

    Agreement(XSSFCell cell, WorkbookEvaluator evaluator, String language) {
        this.cell = cell;
        this.evaluator = evaluator;
        this.isRussian = language.equals("ru");
    }

    boolean holds(Term written) {
        hasSumProduct = written.text().contains("SUMPRODUCT(");
        Term formula = cell.isPartOfArrayFormulaGroup()
                        || ARRAY_MODE.matcher(written.text()).find()
                ? written
                : inOwnRow(written);
        return (!formula.isArray() || cell.isPartOfArrayFormulaGroup() || Matrices.startsInItsCell(formula))
                && !NumbersAsText.isCall(formula)
                && agrees(formula);
    }

    /** In {@code Prices*2}, a column stands for its cell in the formula's row. */
    private Term inOwnRow(Term term) {
        if (!term.isOperator() && !OF_ONE_ROW.contains(term.operation())) {
            return term;
        }
        List<Term> arguments = term.arguments().stream()
                .map(argument -> term.isOperator() ? argument.inRow(cell.getRowIndex()) : argument)
                .map(this::inOwnRow)
                .toList();
        return new Term(term.text(), term.operation(), arguments, Optional.empty());
    }

    /** Whether other ordinary rows may end the agreement that {@link #holds} has found. */
    boolean dependsOnValues() {
        return dependsOnValues;
    }

    private boolean agrees(Term term) {
        if (term.operation().equals("AREAS")) {
            return isReferences(term.arguments().get(0));
        }
        return term.operation().isEmpty()
                || (Parameter.of(term.operation(), 0).isPresent()
                        && IntStream.range(0, term.arguments().size()).allMatch(index -> agrees(term, index))
                        && !(cell.getSheet().getWorkbook().isDate1904()
                                && OF_CALENDAR.matcher(term.operation()).find())
                        && new KnownDifferences(this::all, isRussian, cell).noneIn(term));
    }

    private static boolean isReferences(Term term) {
        return term.area().isPresent()
                || (term.operation().equals(",") && term.arguments().stream().allMatch(Agreement::isReferences));
    }

    private boolean agrees(Term call, int index) {
        Term argument = call.arguments().get(index);
        Parameter parameter = Parameter.of(call.operation(), index).orElseThrow();
        if (parameter == Parameter.CRITERION && isSignAndNumber(argument)) {
            return criterion(argument, call.arguments().get(index - 1));
        }
        if (NumbersAsText.isCall(argument)) {
            return call.operation().equals("*") && agrees(argument);
        }
        if (!agrees(argument)
                || (argument.isArray() && !takesArray(call, parameter, argument))
                || losesCells(call, parameter, argument)) {
            return false;
        }
        return switch (parameter) {
            case VALUE, CELLS -> true;
            case NUMBER -> isNumeric(argument) || all(argument, this::convertsToNumber);
            case NUMBERS ->
                argument.area().isPresent()
                        || argument.isArray()
                        || isNumeric(argument)
                        || all(argument, this::convertsToNumber);
            case TEXT -> all(argument, value -> convertsToText(value, argument));
            case ORDERED ->
                call.arguments().stream().anyMatch(side -> isNumeric(side) || all(side, value -> !hasLetters(value)));
            case RANGE ->
                argument.area().isPresent()
                        && argument.area()
                                .map(Term.Area::shape)
                                .equals(call.arguments().get(0).area().map(Term.Area::shape))
                        && all(argument, value -> !(value instanceof ErrorEval));
            case CRITERION -> criterion(argument, call.arguments().get(index - 1));
            case KEY -> all(argument, key -> finds(call, key));
            case PATTERN -> all(argument, this::isPlainFormat);
        };
    }

    /** Of a calculated range in the place of one value, POI takes one cell also where a spreadsheet takes each. */
    private boolean losesCells(Term call, Parameter parameter, Term range) {
        if (!range.isCalculatedRange() || !(hasSumProduct || cell.isPartOfArrayFormulaGroup())) {
            return false;
        }
        boolean takesAll = call.isOperator()
                ? cell.isPartOfArrayFormulaGroup()
                : parameter == Parameter.VALUE || takesArray(call, parameter, Term.of(range.text()));
        return !takesAll
                && all(Term.of("ROWS(" + range.text() + ")*COLUMNS(" + range.text() + ")>1"), BoolEval.TRUE::equals);
    }

    private boolean takesArray(Term call, Parameter parameter, Term array) {
        if (Matrices.isCall(array) && !call.isOperator()) {
            return Matrices.isTakenBy(call) && parameter != Parameter.NUMBER;
        }
        if (call.isOperator() || call.operation().equals("IF")) {
            return !call.operation().equals("&") && (call.isOperator() || cell.isPartOfArrayFormulaGroup());
        }
        if (!array.operation().isEmpty()) {
            return cell.isPartOfArrayFormulaGroup() && OVER_ARRAYS.contains(call.operation());
        }
        return Set.of(Parameter.NUMBERS, Parameter.CELLS, Parameter.RANGE).contains(parameter)
                ? !Set.of("ROW", "COLUMN").contains(call.operation())
                : Set.of("CONCAT", "TEXTJOIN").contains(call.operation());
    }

    /** In {@code ">"&A1}, each program reads the number as it has written it. */
    private boolean isSignAndNumber(Term term) {
        return term.operation().equals("&")
                && !term.isArray()
                && term.arguments().get(0).text().matches("\"[<>=]+\"")
                && agrees(term.arguments().get(1));
    }

    private boolean criterion(Term criterion, Term range) {
        return all(criterion, value -> {
            noteWildcards(value);
            return range.area().filter(area -> Criteria.agree(value, area)).isPresent();
        });
    }

    private boolean finds(Term call, ValueEval key) {
        String function = call.operation();
        Optional<Term.Area> keys = call.arguments()
                .get(1)
                .area()
                .map(area -> function.matches("[VH]LOOKUP") ? area.edge(function.equals("HLOOKUP")) : area);
        if (!(key instanceof StringEval text)) {
            return !(key instanceof BlankEval)
                    || keys.filter(area -> Criteria.agree(key, area)).isPresent();
        }
        int mode = function.endsWith("MATCH") ? 2 : function.equals("XLOOKUP") ? 4 : 3;
        boolean isExact = mode < call.arguments().size()
                ? call.arguments().get(mode).text().matches("0|FALSE(\\(\\))?")
                : function.startsWith("X");
        if (!isExact || !Criteria.hasWildcard(key)) {
            return isExact
                    || keys.filter(area -> Criteria.isSortedWith(text.getStringValue(), area))
                            .isPresent();
        }
        noteWildcards(key);
        return !function.startsWith("X")
                && keys.filter(area -> Criteria.wildcardsAgree(text.getStringValue(), area))
                        .isPresent();
    }

    private void noteWildcards(ValueEval value) {
        dependsOnValues |= Criteria.hasWildcard(value)
                && OperandResolver.coerceValueToString(value).chars().anyMatch(letter -> letter > 127);
    }

    private static boolean hasLetters(ValueEval value) {
        return value instanceof StringEval text && text.getStringValue().chars().anyMatch(Character::isLetter);
    }

    /** Saves calculating the most common terms again. */
    private static boolean isNumeric(Term term) {
        return term.operation().isEmpty()
                ? term.area().isEmpty() && !term.text().contains("\"")
                : (term.isOperator() && !term.operation().equals("&"))
                        || OVER_ARRAYS.contains(term.operation())
                        || Matrices.isCall(term);
    }

    private boolean convertsToNumber(ValueEval value) {
        return !Criteria.isConvertible(value)
                || OperandResolver.coerceValueToString(value).matches(isRussian ? "-?\\d+" : "-?\\d+(\\.\\d+)?");
    }

    private boolean convertsToText(ValueEval value, Term source) {
        if (value instanceof NumberEval number) {
            dependsOnValues |= isRussian && (source.area().isPresent() || OVER_ARRAYS.contains(source.operation()));
            return number.getStringValue().matches(isRussian ? "-?\\d{1,15}" : "-?\\d{1,15}(\\.\\d+)?");
        }
        return !(isRussian && value instanceof BoolEval);
    }

    private boolean isPlainFormat(ValueEval value) {
        if (!(value instanceof StringEval text)) {
            return false;
        }
        String format = text.getStringValue();
        return NUMBER_FORMAT.matcher(format).matches()
                || (!cell.getSheet().getWorkbook().isDate1904()
                        && (DATE_FORMAT.matcher(format).matches()
                                || (!isRussian && DATE_IN_WORDS.matcher(format).matches())));
    }

    /** False also if the term's values are not known. */
    private boolean all(Term term, Predicate<ValueEval> condition) {
        Optional<Stream<ValueEval>> values = term.values();
        if (values.isPresent()) {
            return values.get().allMatch(condition);
        }
        // Without brackets, POI takes a function without arguments for a constant.
        return !term.isArray()
                && condition.test(
                        term.text().isBlank()
                                ? BlankEval.instance
                                : evaluator.evaluate("(" + term.text() + ")", new CellReference(cell)));
    }
}
