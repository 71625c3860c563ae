package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.internal.words.FunctionNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what the commas between digits mean in the calls of a formula without semicolons. {@code МАКС([x]*1,5)} has one value,
 * {@code ЕСЛИ([x]>0,1,0)} has three, and {@code LOG([x]*2,5)} has two readings.
 */
final class DecimalCommas {
    private static final String OF_ONE_NUMBER =
            "ABS|SIGN|SQRT|EXP|LN|LOG10|A?(SIN|COS|TAN)|RADIANS|DEGREES|DERIVATIVE|INTEGRAL";
    private static final String ROUNDING = "ROUND(UP|DOWN)?";

    /** The least and most values of the functions in which a fraction can stand. */
    private static final Map<String, Count> COUNTS = Map.of(
            OF_ONE_NUMBER + "|INT|MEDIAN|STDEV|RMS|COUNT|ISBLANK|ISERROR",
            new Count(1, 1),
            ROUNDING + "|LOG",
            new Count(1, 2),
            "MIN|MAX|SUM|AVERAGE|AND|OR|CONCAT",
            new Count(1, Integer.MAX_VALUE),
            "MOD|POWER|PERCENTILE",
            new Count(2, 2),
            "IF",
            new Count(2, 3),
            "IFS|IFERROR",
            new Count(2, Integer.MAX_VALUE),
            "TIME",
            new Count(3, 3));

    private final String formula;
    private final List<Token> tokens;
    private final Set<Integer> decimal = new HashSet<>();
    private final Set<Integer> open = new HashSet<>();
    private final Set<Integer> ofOpenCalls = new HashSet<>();

    private record Count(int min, int max) {}

    DecimalCommas(String formula, List<Token> tokens) {
        this.formula = formula;
        this.tokens = tokens;
    }

    /** Whether the token with this index is a comma that can be part of a number. */
    boolean isBetweenDigits(int comma) {
        return comma + 1 < tokens.size()
                && formula.substring(
                                tokens.get(comma - 1).start(),
                                tokens.get(comma + 1).end())
                        .matches("\\d+,\\d[^.]*");
    }

    /** Decides for one call, given the indexes of the tokens that may separate its values. */
    void decide(Token function, List<Integer> commas) {
        List<Integer> inNumbers = new ArrayList<>();
        for (int comma : commas) {
            // In 1,2,3 the 2 can belong to only one number.
            if (isBetweenDigits(comma) && !inNumbers.contains(comma - 2)) {
                inNumbers.add(comma);
            }
        }
        String name = FunctionNames.standard(function.text());
        int values = commas.size() + 1 - inNumbers.size();
        if (inNumbers.isEmpty() || !takes(name, values)) {
            return;
        }
        boolean isRussian = function.text().matches("\\p{IsCyrillic}+");
        List<Integer> offsets = offsets(inNumbers);
        if (!takes(name, commas.size() + 1)) {
            // Russian spreadsheets have ABS and SIN, too. Under such a name, 1,000 may be a thousand.
            boolean isClear = isRussian
                    || (name.matches(OF_ONE_NUMBER)
                            && tokens.get(commas.get(0) + 1).text().length() != 3);
            if (isClear && commas.stream().filter(this::isBetweenDigits).count() == inNumbers.size()) {
                decimal.addAll(offsets);
            }
            return;
        }
        // A spreadsheet demands the places of ROUND, and a choice seldom lacks its last value.
        boolean isComplete = !name.matches(ROUNDING + "|IFS?");
        boolean looksDecimal = isRussian
                && !hasDecimalPoint()
                && offsets(commas).stream()
                        .allMatch(offset ->
                                offsets.contains(offset) || Character.isWhitespace(formula.charAt(offset + 1)));
        if (isComplete && looksDecimal && inNumbers.stream().noneMatch(comma -> maySeparate(name, comma))) {
            decimal.addAll(offsets);
        } else if (isComplete || looksDecimal) {
            open.addAll(offsets);
            ofOpenCalls.addAll(
                    offsets(commas.stream().filter(this::isBetweenDigits).toList()));
        }
    }

    /** Whether a comma may well set off a bound or a summand, as in {@code МАКС([x]-5,2)}. No one multiplies by 0 or 1. */
    private boolean maySeparate(String function, int comma) {
        boolean isInFactor = tokens.get(comma - 2).text().matches("[*/]");
        return function.matches("MIN|MAX")
                ? !isInFactor || !tokens.get(comma - 1).text().matches("[01]")
                : function.matches("SUM|AVERAGE")
                        && !isInFactor
                        && !tokens.get(comma + 2).text().matches("[*/]");
    }

    private static boolean takes(String function, int values) {
        return COUNTS.entrySet().stream()
                .filter(entry -> function.matches(entry.getKey()))
                .anyMatch(entry -> entry.getValue().min() <= values
                        && values <= entry.getValue().max());
    }

    private boolean hasDecimalPoint() {
        return tokens.stream()
                .anyMatch(token -> token.kind() == Kind.NUMBER && token.text().contains("."));
    }

    private List<Integer> offsets(List<Integer> indexes) {
        return indexes.stream().map(index -> tokens.get(index).start()).toList();
    }

    /** The formula with points for its decimal commas. All places in it stay the same. */
    String withPoints() {
        return written(Set.of(), Set.of());
    }

    Optional<TwoReadings> twoReadings() {
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(new TwoReadings(formula, written(Set.of(), ofOpenCalls), written(open, ofOpenCalls)));
    }

    private String written(Set<Integer> points, Set<Integer> spaced) {
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < formula.length(); at++) {
            if (decimal.contains(at) || points.contains(at)) {
                text.append('.');
            } else {
                text.append(formula.charAt(at)).append(spaced.contains(at) ? " " : "");
            }
        }
        return text.toString();
    }
}
