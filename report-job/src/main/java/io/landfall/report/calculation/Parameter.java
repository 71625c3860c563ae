package io.landfall.report.calculation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a function does with an argument. The list has only functions whose results in POI are those of a spreadsheet. */
enum Parameter {
    /** One value, which is not converted. */
    VALUE,
    NUMBER,
    TEXT,
    /** One value, compared by its order. */
    ORDERED,
    /** Cells, of which only numbers count, or one number. */
    NUMBERS,
    /** Cells or values, which are not converted. */
    CELLS,
    /** Cells, as many as in the function's other ranges. */
    RANGE,
    /** A condition for the range before it. */
    CRITERION,
    /** What is looked up in the range after it. */
    KEY,
    /** The format of {@code TEXT}. */
    PATTERN;

    private static final Map<String, List<Parameter>> FUNCTIONS = new HashMap<>();

    static {
        add("+ - * / ^ % ABS SIGN INT TRUNC ROUND ROUNDUP ROUNDDOWN MROUND CEILING FLOOR EVEN ODD MOD", NUMBER);
        add("QUOTIENT POWER SQRT EXP LN LOG LOG10 PI SIN COS TAN ASIN ACOS ATAN ATAN2 DEGREES RADIANS FACT", NUMBER);
        add("DATE TIME YEAR MONTH DAY HOUR MINUTE SECOND WEEKDAY EDATE EOMONTH DAYS DAYS360 TODAY NOW", NUMBER);
        add("NOT TRUE FALSE NA ISEVEN ISODD PMT IPMT PPMT PV FV NPER RATE VALUE CHAR ROMAN YEARFRAC", NUMBER);
        add(
                "CEILING.MATH FLOOR.MATH WEEKNUM COMBIN SINH COSH TANH NORMDIST NORMSDIST NORMINV NORMSINV ADDRESS",
                NUMBER);
        add("SUM MIN MAX AVERAGE MEDIAN PRODUCT SUMSQ SUBTOTAL SUMPRODUCT COUNT AND OR NPV IRR", NUMBERS);
        add("STDEV STDEVP STDEV.S STDEV.P VAR VARP VAR.S VAR.P AVEDEV DEVSQ GEOMEAN", NUMBERS);
        add("CORREL SLOPE INTERCEPT FORECAST AVERAGEA MINA MAXA MODE", NUMBERS);
        add("= <> IFERROR IFNA IFS SWITCH ISBLANK ISNUMBER ISTEXT ISNONTEXT ISLOGICAL ISERROR ISERR ISNA T", VALUE);
        add("NORM.DIST NORM.INV NORM.S.INV POISSON POISSON.DIST TDIST T.DIST.2T T.DIST.RT", NUMBER);
        add("PEARSON COVAR COVARIANCE.P COVARIANCE.S FORECAST.LINEAR SUMX2MY2 SUMX2PY2 SUMXMY2", NUMBERS);
        add("STDEVA STDEVPA VARA VARPA", NUMBERS);
        add("NUMBERVALUE HEX2DEC BIN2DEC OCT2DEC DATEVALUE TIMEVALUE", TEXT);
        add("ACOSH ASINH ATANH SQRTPI STANDARDIZE DELTA FACTDOUBLE GCD LCM FIXED RAND RANDBETWEEN", NUMBER);
        add("DEC2BIN DEC2HEX CEILING.PRECISE FLOOR.PRECISE", NUMBER);
        add("MIRR MDETERM", NUMBERS);
        add("DSUM DAVERAGE DCOUNT DCOUNTA DMAX DMIN DGET DPRODUCT DSTDEV DSTDEVP DVAR DVARP", CELLS, VALUE, CELLS);
        add("TREND MMULT MINVERSE TRANSPOSE FREQUENCY ISREF SHEET SINGLE", CELLS);
        add("PERCENTRANK PERCENTRANK.INC PERCENTRANK.EXC", CELLS, NUMBER, NUMBER);
        add("DOLLAR DOLLARDE DOLLARFR BESSELJ T.DIST", NUMBER);
        add("COMPLEX", NUMBER, NUMBER, TEXT);
        add("CODE IMREAL IMAGINARY", TEXT);
        add("ERROR.TYPE", VALUE);
        add("WORKDAY.INTL", NUMBER, NUMBER, NUMBER, CELLS);
        add("< <= > >=", ORDERED);
        add("IF CHOOSE", NUMBER, VALUE, VALUE);
        add("& CONCATENATE CONCAT LEN UPPER LOWER PROPER TRIM CLEAN EXACT SUBSTITUTE FIND SEARCH", TEXT);
        add("INDIRECT HYPERLINK", TEXT);
        add("LEFT RIGHT MID REPT", TEXT, NUMBER, NUMBER);
        add("REPLACE", TEXT, NUMBER, NUMBER, TEXT);
        add("TEXTJOIN", TEXT, NUMBER, TEXT, TEXT);
        add("TEXT", NUMBER, PATTERN);
        add(": COUNTA COUNTBLANK ROW ROWS COLUMN COLUMNS", CELLS);
        add("INDEX OFFSET LARGE SMALL PERCENTILE", CELLS, NUMBER, NUMBER);
        add("RANK", NUMBER, CELLS, NUMBER);
        add("NETWORKDAYS WORKDAY", NUMBER, NUMBER, CELLS);
        add("SUMIF COUNTIF AVERAGEIF COUNTIFS", RANGE, CRITERION);
        add("SUMIFS AVERAGEIFS MINIFS MAXIFS", RANGE, RANGE, CRITERION);
        add("VLOOKUP HLOOKUP MATCH XMATCH", KEY, CELLS, NUMBER, NUMBER);
        add("LOOKUP XLOOKUP", KEY, CELLS, CELLS, VALUE, NUMBER, NUMBER);
    }

    private static void add(String functions, Parameter... parameters) {
        Stream.of(functions.split(" ", -1)).forEach(function -> FUNCTIONS.put(function, List.of(parameters)));
    }

    /** Empty for a function that is not listed. The last two parameters of a function repeat. */
    static Optional<Parameter> of(String function, int index) {
        return Optional.ofNullable(FUNCTIONS.get(function))
                .map(all ->
                        all.get(index < all.size() ? index : Math.max(0, all.size() - 2 + (index - all.size()) % 2)));
    }
}
