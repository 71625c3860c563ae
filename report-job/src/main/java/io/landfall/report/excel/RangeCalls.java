package io.landfall.report.excel;

import io.landfall.report.excel.RowLayout.Run;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Follows the calls of a formula while it is rewritten, for ranges that subtotals interrupt. {@code SUMIF} and the like take no list of
 * ranges, so they become a sum of calls, one for each run of rows.
 */
final class RangeCalls {
    private static final Pattern ADDITIVE = Pattern.compile("(SUM|COUNT)IFS?|SUMPRODUCT");

    /** Further rows change their results. */
    private static final Pattern COUNTING = Pattern.compile(
            "(_XLFN\\.)?(SUM.*|COUNT.*|AVE.*|(MIN|MAX)(A|IFS)?|MEDIAN|MODE.*|PRODUCT|STDEV.*|VAR.*|.*MEAN|LARGE|SMALL|RANK.*"
                    + "|PERCENT.*|QUARTILE.*|CORREL|SLOPE|INTERCEPT)");

    /** These need a range in one piece. All other functions pass its values on to the call around them. */
    private static final Pattern SEARCHING = Pattern.compile(".*LOOKUP|.*MATCH|INDEX|OFFSET|INDIRECT|ROWS|COLUMNS");

    /** An argument with words, which neither a number nor a date can equal. */
    private static final Pattern CRITERION =
            Pattern.compile("\\s*,\\s*\"(?<sign><>|=)?(?<words>[\\p{L} *?-]*)\"\\s*(,|$)");

    private final StringBuilder text = new StringBuilder();
    private final Deque<Call> open = new ArrayDeque<>();
    private final List<String> wrong = new ArrayList<>();

    /** The texts that a range has in the rows between its runs; empty for a cell whose value is not known yet. */
    @FunctionalInterface
    interface Labels {
        Stream<Optional<String>> read();
    }

    /** A range at its place in the text, with the text of each run. */
    private record Range(
            int start, int end, int argument, List<Run> runs, List<String> texts, boolean hasOthers, Labels labels) {}

    private static final class Call {
        private final String name;
        private final int start;
        private final List<Range> ranges = new ArrayList<>();
        private int argument;
        private boolean hasUnknownRanges;

        Call(String name, int start) {
            this.name = name;
            this.start = start;
        }

        boolean takesRanges() {
            return COUNTING.matcher(name).matches() || SEARCHING.matcher(name).matches();
        }

        /** All its ranges must have the same rows, and none may be a list of criteria. */
        boolean canSplit() {
            List<Integer> wanted = IntStream.rangeClosed(0, argument)
                    .filter(at -> name.equals("SUMIFS") ? at == 0 || at % 2 == 1 : at % 2 == 0)
                    .boxed()
                    .toList();
            return ADDITIVE.matcher(name).matches()
                    && ranges.stream().map(Range::runs).distinct().count() == 1
                    && (name.equals("SUMPRODUCT")
                            ? !hasUnknownRanges
                            : ranges.stream().map(Range::argument).toList().equals(wanted));
        }
    }

    /** The formula so far. Report each token before it is appended. */
    StringBuilder text() {
        return text;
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
        Call call = new Call(function, text.length());
        if (call.takesRanges()) {
            unknownRange();
        }
        open.push(call);
    }

    void nextArgument() {
        if (!open.isEmpty()) {
            open.getFirst().argument++;
        }
    }

    /** A name, or anything else that may stand for many cells. */
    void unknownRange() {
        owner().ifPresent(call -> call.hasUnknownRanges = true);
    }

    void range(String whole, List<Run> runs, List<String> texts, boolean hasOthers, Labels labels) {
        owner().ifPresent(call -> call.ranges.add(new Range(
                text.length(), text.length() + whole.length(), call.argument, runs, texts, hasOthers, labels)));
    }

    private Optional<Call> owner() {
        return open.stream().filter(Call::takesRanges).findFirst();
    }

    void end() {
        Call call = open.poll();
        if (call == null) {
            return;
        }
        Predicate<Range> hasOthers = range -> takesOthers(call, range).orElse(range.hasOthers());
        if (call.ranges.stream().noneMatch(hasOthers)
                || call.ranges.stream()
                        .anyMatch(range -> !takesOthers(call, range).orElse(true))) {
            return;
        }
        if (call.canSplit()) {
            String sum = IntStream.range(0, call.ranges.get(0).runs().size())
                    .mapToObj(run -> ofRun(call, run))
                    .collect(Collectors.joining("+", "(", ""));
            text.replace(call.start, text.length(), sum);
        } else if (COUNTING.matcher(call.name).matches() && call.ranges.stream().allMatch(hasOthers)) {
            wrong.add(call.name.replace("_XLFN.", ""));
        }
    }

    /** Whether the criterion after a range holds for a row between its runs; empty if that is not known. */
    private Optional<Boolean> takesOthers(Call call, Range range) {
        Matcher criterion = CRITERION.matcher(text).region(range.end(), text.length());
        if (!call.name.matches(".*IFS?") || !criterion.lookingAt()) {
            return Optional.empty();
        }
        boolean isNegated = "<>".equals(criterion.group("sign"));
        String words = criterion.group("words").replace('?', '.').replaceAll("\\*+", ".*");
        Pattern equal = Pattern.compile(words.isEmpty() ? "" : "(?isu)(?=.)" + words);
        List<Optional<String>> labels = range.labels().read().toList();
        return labels.contains(Optional.<String>empty())
                ? Optional.empty()
                : Optional.of(labels.stream()
                        .flatMap(Optional::stream)
                        .anyMatch(label -> equal.matcher(label).matches() != isNegated));
    }

    private String ofRun(Call call, int run) {
        StringBuilder part = new StringBuilder();
        int from = call.start;
        for (Range range : call.ranges) {
            part.append(text, from, range.start()).append(range.texts().get(run));
            from = range.end();
        }
        return part.append(text, from, text.length()).append(')').toString();
    }
}
