package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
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
            OF_ONE_NUMBER + "|INT|MEDIAN|STDEV|COUNT|ISBLANK|ISERROR",
            new Count(1, 1),
            ROUNDING + "|LOG",
            new Count(1, 2),
            "MIN|MAX|SUM|AVERAGE|AND|OR|CONCAT",
            new Count(1, Integer.MAX_VALUE),
            "MOD|POWER",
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

    /** The decimal commas that may also be meant to set off a bound, as in {@code МИН([x]*2,255)}. */
    private final Set<Integer> doubtful = new HashSet<>();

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
        boolean mayClamp = name.matches("MIN|MAX") && inNumbers.stream().anyMatch(this::isBesideBound);
        if (isComplete && looksDecimal && !mayClamp) {
            decimal.addAll(offsets);
            if (name.matches("MIN|MAX")) {
                offsets.stream().filter(at -> !followsUnlikelyFactor(at)).forEach(doubtful::add);
            }
        } else if (isComplete || looksDecimal) {
            open.addAll(offsets);
            ofOpenCalls.addAll(
                    offsets(commas.stream().filter(this::isBetweenDigits).toList()));
        }
    }

    /** Whether a comma may set off a usual bound: {@code МАКС([x]-5,0)}, {@code МИН([x]/80,1)}, {@code МАКС(0,5-[x])}. */
    private boolean isBesideBound(int comma) {
        int at = tokens.get(comma).start();
        String before = formula.substring(0, at).replaceAll("\\s", "");
        String after = formula.substring(at + 1).replaceAll("\\s", "");
        if (followsUnlikelyFactor(at)) {
            return false;
        }
        return after.matches("(1|\\d*0)%?[,)].*")
                || before.matches(".*[(,]-?\\d+0")
                || (before.matches(".*[(,]-?[01]") && after.matches("\\d+[-+].*"));
    }

    /** Whether a separator at this offset would leave a factor of 0 or 1. */
    private boolean followsUnlikelyFactor(int at) {
        return formula.substring(0, at).replaceAll("\\s", "").matches(".*[*/][01]");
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

    /** The reading that is not taken, if a decimal comma may be meant as a separator. */
    Optional<String> withBounds() {
        return doubtful.isEmpty() ? Optional.empty() : Optional.of(written(Set.of(), doubtful));
    }

    private String written(Set<Integer> points, Set<Integer> spaced) {
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < formula.length(); at++) {
            if ((decimal.contains(at) && !spaced.contains(at)) || points.contains(at)) {
                text.append('.');
            } else {
                text.append(formula.charAt(at)).append(spaced.contains(at) ? " " : "");
            }
        }
        return text.toString();
    }
}
