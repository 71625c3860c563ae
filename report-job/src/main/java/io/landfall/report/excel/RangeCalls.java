package io.landfall.report.excel;

import io.landfall.report.excel.RowLayout.Run;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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

    /** Excel calls a workbook damaged if a call has more. */
    private static final int MAX_ARGUMENTS = 255;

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
     * @param wide the same rows for {@code OFFSET}, which may read any column
     */
    record Range(
            List<Run> runs,
            List<String> texts,
            boolean hasOthers,
            Labels labels,
            Optional<Supplier<String>> extract,
            Supplier<Range> wide) {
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
        private final List<Integer> commas = new ArrayList<>();
        private int argument;
        private int addedArguments;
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

        boolean isOverArrays() {
            return is(OVER_ARRAYS) && (name.equals("INDEX") ? argument == 0 : takesRangeAt(argument));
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
        if (call.name.equals("INDIRECT")) {
            unknownRange();
        } else if (call.takesRanges) {
            otherArray();
        }
        open.push(call);
    }

    void nextArgument() {
        if (!open.isEmpty()) {
            open.getFirst().argument++;
            open.getFirst().commas.add(tokens.size());
        }
    }

    /** How many arguments the innermost call can still take. */
    int freeArguments() {
        return MAX_ARGUMENTS - open.getFirst().argument - open.getFirst().addedArguments;
    }

    /** The text of an argument that has become several. */
    String list(List<String> arguments) {
        open.getFirst().addedArguments += arguments.size() - 1;
        return String.join(",", arguments);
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
        use(range, tokens.size(), isWholeArgument);
    }

    private void use(Range range, int token, boolean isWholeArgument) {
        owner().ifPresent(owner -> {
            List<Call> inner =
                    open.stream().takeWhile(call -> !call.equals(owner)).toList();
            boolean isPassedOn = isWholeArgument
                    && inner.stream()
                            .allMatch(call -> call.name.isEmpty()
                                    || (call.name.matches("IF|CHOOSE") && call.argument > 0)
                                    || call.name.equals("TRANSPOSE"));
            // Otherwise it stands for its cell in the formula's row.
            if (isPassedOn || isOverArrays()) {
                boolean isDirect = isWholeArgument && inner.isEmpty() && token == tokens.size();
                owner.uses.add(new Use(range, token, owner.argument, isDirect));
                owner.hasUnknownRanges |= !isInRow(token) && inner.stream().anyMatch(call -> call.name.equals("ROW"));
                inner.forEach(call -> call.hasOtherArrays = true);
            }
        });
    }

    private boolean isOverArrays() {
        return isArrayFormula || open.stream().anyMatch(Call::isOverArrays);
    }

    /** Whether a token is the argument of {@code ROW}. The token between them has the spaces, if any. */
    private boolean isInRow(int token) {
        return tokens.get(token - 2).equalsIgnoreCase("ROW(");
    }

    private Optional<Call> owner() {
        return open.stream().filter(call -> call.takesRangeAt(call.argument)).findFirst();
    }

    /** Takes whether a comma or a closing parenthesis follows the call. */
    void end(boolean endsArgument) {
        if (open.isEmpty()) {
            return;
        }
        if (freeArguments() < 1) {
            wrong.add(function());
        }
        Call call = open.pop();
        if (call.counts) {
            skipOthers(call);
        } else if (call.name.equals("INDEX") && argument(call, 1).matches("0?")) {
            passRows(call, Use::range);
        } else if (call.name.equals("OFFSET")) {
            offset(call);
        }
        boolean isWholeArgument =
                endsArgument && String.join("", tokens.subList(0, call.start)).matches("(?s).*[(,]\\s*");
        if (!isWholeArgument && !isOverArrays()) { // an operator takes only the cell in the formula's row
            owner().ifPresent(owner -> owner.uses.removeIf(use -> use.token() > call.start));
        }
    }

    /** An argument after the first, of a call that ends here; empty if it is left out. */
    private String argument(Call call, int index) {
        if (index > call.argument) {
            return "";
        }
        int end = index == call.argument ? tokens.size() : call.commas.get(index);
        return String.join("", tokens.subList(call.commas.get(index - 1) + 1, end))
                .strip();
    }

    private void offset(Call call) {
        if (argument(call, 1).matches("0?")
                && argument(call, 3).isEmpty()
                && call.uses.stream().allMatch(use -> use.argument() == 0)) {
            passRows(call, use -> use.range().wide().get());
        } else {
            unknownRange();
        }
    }

    /** A call that only chooses columns gives all rows to the call around it. */
    private void passRows(Call call, Function<Use, Range> result) {
        if (call.hasUnknownRanges) {
            unknownRange();
        }
        call.uses.stream().filter(use -> use.argument() == 0).forEach(use -> use(result.apply(use), use.token(), true));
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
            call.uses.stream().filter(use -> use.range().runs().size() > 1).forEach(this::extract);
        } else if (call.uses.stream()
                .allMatch(use -> takesOthers(call, use).orElse(use.range().hasOthers()))) {
            wrong.add(call.name);
        } else if (call.is(MATRIX)) {
            unknownRange();
        }
    }

    private void extract(Use use) {
        tokens.set(use.token(), use.range().extract().orElseThrow().get());
        if (isInRow(use.token())) { // this extract lists the numbers of the visible rows
            tokens.set(use.token() - 2, "(");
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
