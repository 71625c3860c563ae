package io.landfall.report.excel;

import io.landfall.report.excel.RowLayout.Run;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Follows the calls of a formula while it is rewritten, for ranges that subtotals interrupt. {@code SUMIF} and the like take no list of
 * ranges, so they become a sum of calls, one for each run of rows. Where that is not possible, they get their ranges from {@link Extracts}.
 */
final class RangeCalls {
    /** Of a call that is written out for each run; several must fit into a formula. */
    static final int MAX_LENGTH = 1000;

    private static final Pattern ADDITIVE = Pattern.compile("(SUM|COUNT)IFS?|SUMPRODUCT");

    /** Texts and empty cells in their ranges change nothing. */
    private static final Pattern OF_NUMBERS = Pattern.compile(
            "SUM|SUMSQ|SUMPRODUCT|COUNT|AVERAGE|AVEDEV|DEVSQ|MIN|MAX|MEDIAN|MODE.*|PRODUCT|(STDEV|VAR)[.PS]*|.*MEAN|LARGE|SMALL"
                    + "|RANK.*|PERCENTILE.*|QUARTILE.*|SKEW.*|KURT|NPV|AGGREGATE");

    /** Their results may have a row for each row of a range. */
    private static final Pattern MATRIX = Pattern.compile("MMULT|TREND|GROWTH|FREQUENCY");

    /** Further rows change their results. */
    private static final Pattern COUNTING = Pattern.compile(OF_NUMBERS.pattern() + "|" + MATRIX.pattern()
            + "|D?(SUM|COUNT|AVERAGE|STDEV|VAR).*|D(GET|MIN|MAX|PRODUCT)|(MIN|MAX)(A|IFS)|PERCENTRANK.*|CORREL|PEARSON|RSQ"
            + "|COVAR.*|SLOPE|INTERCEPT|STEYX|FORECAST.*|LINEST|LOGEST|[MX]?IRR|XNPV|TEXTJOIN|CONCAT");

    /** They calculate their arguments as an array formula does. */
    private static final Pattern OVER_ARRAYS = Pattern.compile(
            MATRIX.pattern()
                    + "|SUMPRODUCT|SUMX.*|AGGREGATE|LOOKUP|INDEX|MODE.*|CORREL|PEARSON|RSQ|COVAR.*|SLOPE|INTERCEPT|STEYX|FORECAST.*|L..EST");

    private static final Pattern FUNCTION = Pattern.compile("([A-Z][A-Z\\d.]*+)\\(");
    private static final Pattern CONDITIONAL = Pattern.compile(".+IFS?");
    private static final Pattern VALUE_FIRST = Pattern.compile(".*LOOKUP|.*MATCH|RANK.*|FORECAST.*");
    private static final Pattern RANGE_FIRST = Pattern.compile("LARGE|SMALL|PERCENT.*|QUARTILE.*");

    /** These need a range in one piece. All other functions pass its values on to the call around them. */
    private static final Pattern SEARCHING = Pattern.compile(".*LOOKUP|.*MATCH|INDEX|OFFSET|INDIRECT|ROWS|COLUMNS");

    /** An argument with words, which neither a number nor a date can equal. */
    private static final Pattern CRITERION =
            Pattern.compile("\\s*,\\s*\"(?<sign><>|=)?(?<words>[\\p{L} *?-]*)\"\\s*(,|$)");

    private final boolean isArrayFormula;
    private final List<String> tokens = new ArrayList<>();
    private final Deque<Call> open = new ArrayDeque<>();
    private final List<String> wrong = new ArrayList<>();

    /** The texts that a range has in the rows between its runs; empty for a cell whose value is not known yet. */
    @FunctionalInterface
    interface Labels {
        Stream<Optional<String>> read();
    }

    /**
     * A range of the filled sheet.
     * @param texts of each run
     * @param hasOthers whether the rows between the runs have values
     * @param extract gives its address in an extract, if one can stand for it
     */
    record Range(
            List<Run> runs, List<String> texts, boolean hasOthers, Labels labels, Optional<Supplier<String>> extract) {
        int height() {
            return runs.stream().mapToInt(run -> run.last() - run.first() + 1).sum();
        }
    }

    /** A range at its place among the tokens, and in its call. */
    private record Use(Range range, int token, int argument, boolean isWholeArgument) {}

    private static final class Call {
        private final String name;
        private final int start;
        private final boolean counts;
        private final boolean takesRanges;
        private final boolean isConditional;
        private final List<Use> uses = new ArrayList<>();
        private int argument;
        private int firstComma;
        private boolean hasUnknownRanges;
        private boolean hasOtherArrays;

        Call(String name, int start) {
            this.name = name;
            this.start = start;
            this.counts = COUNTING.matcher(name).matches();
            this.takesRanges = counts || SEARCHING.matcher(name).matches();
            this.isConditional = CONDITIONAL.matcher(name).matches();
        }

        boolean is(Pattern functions) {
            return functions.matcher(name).matches();
        }

        /** A range in the place of one value, such as a criterion, gives a result for each of its rows. */
        boolean takesRangeAt(int at) {
            if (isConditional) {
                boolean startsWithPair = name.endsWith("IF") || name.equals("COUNTIFS");
                return startsWithPair ? at % 2 == 0 : (at == 0 || at % 2 == 1);
            }
            return takesRanges && !is(at == 0 ? VALUE_FIRST : RANGE_FIRST);
        }

        Stream<Range> ranges() {
            return uses.stream().map(Use::range);
        }

        /** Whether its ranges still match row by row when those that are known lose rows. */
        boolean staysAligned() {
            return !hasUnknownRanges
                    && (!isConditional
                            || (ranges().map(Range::height).distinct().count() == 1
                                    && uses.stream()
                                                    .map(Use::argument)
                                                    .distinct()
                                                    .count()
                                            == IntStream.rangeClosed(0, argument)
                                                    .filter(this::takesRangeAt)
                                                    .count()));
        }

        boolean canSplit() {
            return is(ADDITIVE)
                    && staysAligned()
                    && !hasOtherArrays
                    && ranges().map(Range::runs).distinct().count() == 1;
        }

        boolean ignoresOthers() {
            return is(OF_NUMBERS)
                    && !hasOtherArrays
                    && ranges().map(Range::runs).distinct().count() == 1
                    && uses.stream()
                            .allMatch(
                                    use -> use.isWholeArgument() && !use.range().hasOthers());
        }
    }

    RangeCalls(boolean isArrayFormula) {
        this.isArrayFormula = isArrayFormula;
    }

    /** Report each token before it is appended. */
    void append(String token) {
        if (token.strip().equals(":")) { // between calls or names
            unknownRange();
        }
        tokens.add(token);
    }

    String text() {
        return textFrom(0);
    }

    private String textFrom(int token) {
        return String.join("", tokens.subList(token, tokens.size()));
    }

    /** The innermost function; empty within mere parentheses. */
    String function() {
        return open.isEmpty() ? "" : open.getFirst().name;
    }

    /** A function that would count rows which its ranges in the template don't have. */
    Optional<String> wrong() {
        return wrong.stream().findFirst();
    }

    void begin(String function) {
        Call call = new Call(function.replace("_XLFN.", ""), tokens.size());
        if (Set.of("OFFSET", "INDIRECT").contains(call.name)) {
            unknownRange();
        } else if (call.takesRanges) {
            otherArray();
        }
        open.push(call);
    }

    void nextArgument() {
        if (!open.isEmpty() && open.getFirst().argument++ == 0) {
            open.getFirst().firstComma = tokens.size();
        }
    }

    /** Anything that may stand for many cells, with the rows between. */
    void unknownRange() {
        owner().ifPresent(call -> call.hasUnknownRanges = true);
    }

    /** Anything that may have many values, but none for the rows between. */
    void otherArray() {
        owner().ifPresent(call -> call.hasOtherArrays = true);
    }

    /** A name that can't be rewritten, though a range in its formula has values between its runs. */
    void fixedName(String formula) {
        Stream.concat(
                        owner().map(call -> call.name).stream(),
                        FUNCTION.matcher(formula).results().map(call -> call.group(1)))
                .filter(COUNTING.asMatchPredicate())
                .forEach(wrong::add);
    }

    void range(Range range, boolean isWholeArgument) {
        owner().ifPresent(owner -> {
            List<Call> inner =
                    open.stream().takeWhile(call -> !call.equals(owner)).toList();
            boolean isPassedOn = isWholeArgument
                    && inner.stream()
                            .allMatch(call -> call.name.isEmpty()
                                    || (call.name.matches("IF|CHOOSE") && call.argument > 0)
                                    || call.name.equals("TRANSPOSE"));
            // Otherwise it stands for its cell in the formula's row.
            if (isPassedOn || isArrayFormula || open.stream().anyMatch(call -> call.is(OVER_ARRAYS))) {
                owner.uses.add(new Use(range, tokens.size(), owner.argument, isWholeArgument && inner.isEmpty()));
                inner.forEach(call -> call.hasOtherArrays = true);
            }
        });
    }

    private Optional<Call> owner() {
        return open.stream().filter(call -> call.takesRangeAt(call.argument)).findFirst();
    }

    void end() {
        Call call = open.poll();
        if (call != null && call.counts) {
            skipOthers(call);
        } else if (call != null && call.name.equals("INDEX")) {
            owner().ifPresent(owner -> passColumn(call, owner));
        }
    }

    /** Without the number of a row, {@code INDEX} gives all rows to the call around it. */
    private void passColumn(Call index, Call owner) {
        if (textFrom(index.firstComma).matches("(?s),\\s*0?\\s*(,.*)?")) {
            owner.hasUnknownRanges |= index.hasUnknownRanges;
            index.uses.stream()
                    .filter(use -> use.argument() == 0)
                    .forEach(use -> owner.uses.add(new Use(use.range(), use.token(), owner.argument, false)));
        }
    }

    private void skipOthers(Call call) {
        if (call.ranges().allMatch(range -> range.runs().size() == 1)
                || call.ignoresOthers()
                || call.uses.stream().anyMatch(use -> !takesOthers(call, use).orElse(true))) {
            return;
        }
        int runs = call.uses.get(0).range().runs().size();
        if (call.canSplit() && (runs * textFrom(call.start).length() <= MAX_LENGTH || !canExtract(call))) {
            String sum = IntStream.range(0, runs)
                    .mapToObj(run -> ofRun(call, run))
                    .collect(Collectors.joining("+", "(", ""));
            tokens.subList(call.start, tokens.size()).clear();
            tokens.add(sum);
        } else if (canExtract(call)) {
            call.uses.stream()
                    .filter(use -> use.range().runs().size() > 1)
                    .forEach(use -> tokens.set(
                            use.token(), use.range().extract().orElseThrow().get()));
        } else if (call.uses.stream()
                .allMatch(use -> takesOthers(call, use).orElse(use.range().hasOthers()))) {
            wrong.add(call.name);
        } else if (call.is(MATRIX)) {
            unknownRange();
        }
    }

    /** A position that a lookup finds in a matrix must be one of the visible sheet. */
    private boolean canExtract(Call call) {
        return call.staysAligned()
                && call.ranges()
                        .allMatch(range ->
                                range.runs().size() == 1 || range.extract().isPresent())
                && !(call.is(MATRIX)
                        && owner().filter(outer -> !outer.counts && outer.is(VALUE_FIRST))
                                .isPresent());
    }

    /** Whether the criterion after a range holds for a row between its runs; empty if that is not known. */
    private Optional<Boolean> takesOthers(Call call, Use use) {
        Matcher criterion = CRITERION.matcher(textFrom(use.token() + 1));
        if (!call.isConditional
                || !criterion.lookingAt()
                || call.ranges().anyMatch(range -> range.runs().size() == 1)) {
            return Optional.empty();
        }
        boolean isNegated = "<>".equals(criterion.group("sign"));
        String words = criterion.group("words").replace('?', '.').replaceAll("\\*+", ".*");
        Pattern equal = Pattern.compile(words.isEmpty() ? "" : "(?isu)(?=.)" + words);
        List<Optional<String>> labels = use.range().labels().read().toList();
        return labels.contains(Optional.<String>empty())
                ? Optional.empty()
                : Optional.of(labels.stream()
                        .flatMap(Optional::stream)
                        .anyMatch(label -> equal.matcher(label).matches() != isNegated));
    }

    private String ofRun(Call call, int run) {
        call.uses.forEach(use -> tokens.set(use.token(), use.range().texts().get(run)));
        return textFrom(call.start) + ")";
    }
}
