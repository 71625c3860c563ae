package io.landfall.reading.line;

import io.landfall.format.record.Row;
import io.landfall.format.value.RowLabels;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.sum.Sum;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Arranges the headings of a sheet, and the sums above their parts, in levels. A head ranks by its indent, then by bold type, then
 * as its look does among the heads that the table begins with. Of heads that look alike, the lowest stands directly above the rows.
 */
final class Outline {
    private static final int MAX_LEVELS = 8;
    private static final Comparator<Head> BY_RANK = Comparator.<Head>comparingInt(head -> head.line.depth)
            .thenComparing(head -> !head.line.has(Sign.BOLD))
            .thenComparingInt(Head::rank);

    private final Body body;
    private final Map<Integer, Sum> sums = new HashMap<>();
    private final Deque<Head> open = new ArrayDeque<>();
    private final List<List<String>> levels = new ArrayList<>();
    private long last;

    private record Head(Line line, int rank) {}

    private Outline(Body body, List<Sum> found) {
        this.body = body;
        found.stream().filter(Sum::isHead).forEach(sum -> sums.putIfAbsent(sum.line(), sum));
    }

    /** Gives the account its groups: none unless the table begins with a head, or sums prove them. */
    static void pin(Body body, List<Sum> sums) throws IOException {
        Outline outline = new Outline(body, sums);
        List<Line> lines = body.where(line -> line.isRow() || outline.isHead(line));
        List<Line> heads = lines.stream().filter(line -> !line.isRow()).toList();
        body.fetch(heads);
        if (!heads.isEmpty()
                && heads.stream().allMatch(head -> head.has(Sign.ABOVE_HEADER))
                && lines.get(0).isRow()) {
            outline.arrangeBlocks(lines, heads);
        } else if (!heads.isEmpty() && (!lines.get(0).isRow() || heads.stream().anyMatch(line -> line.isProven))) {
            outline.arrange(lines);
        }
        body.account.groups(
                outline.levels.stream().map(spans -> String.join(",", spans)).toList());
    }

    /** Where a line above each repeated header names its block, as {@code Name: Ann} does, the last title names the first block. */
    private void arrangeBlocks(List<Line> lines, List<Line> heads) {
        List<Row> titles = body.frame.titles();
        if (titles.isEmpty()
                || titles.get(titles.size() - 1).filled()
                        != body.row(heads.get(0)).filled()) {
            return;
        }
        Row title = titles.get(titles.size() - 1);
        List<Line> all = new ArrayList<>(lines);
        all.add(0, new Line(0, title.line()));
        Map<String, String> names = new HashMap<>();
        for (Line line : all) {
            if (line.number == title.line() || !line.isRow()) {
                closeWhile(head -> true);
                open.add(new Head(line, 0));
                List<String> texts = (line.isRow() ? title : body.row(line)).texts();
                int label = texts.size() > 1 && texts.get(0).endsWith(":") ? 1 : 0;
                names.put(
                        String.valueOf(line.number),
                        HeaderKey.tidy(String.join(" ", texts.subList(label, texts.size()))));
            }
            last = line.number;
        }
        closeWhile(head -> true);
        body.account.headings(names);
    }

    private boolean isHead(Line line) {
        if (line.role == Role.HEADING) {
            return !line.namesPart && !line.hasAny(Sign.NO_NAME, Sign.CAPTIONS);
        }
        boolean isMarked = line.has(Sign.PARENT) || (line.hasAny(Sign.BOLD, Sign.LACKS_NAMES) && !sums.isEmpty());
        return line.role == Role.SUM
                && !line.hasAny(Sign.TOTAL_WORD, Sign.STATISTIC_WORD, Sign.NO_NAME, Sign.SHARE, Sign.INTERLEAVED)
                && (line.isProven ? sums.containsKey(line.index) : isMarked);
    }

    private void arrange(List<Line> lines) {
        List<String> first =
                lines.stream().takeWhile(line -> !line.isRow()).map(this::look).toList();
        boolean looksDiffer = first.stream().collect(Collectors.toSet()).size() == first.size();
        for (int at = 0; at < lines.size(); at++) {
            Line line = lines.get(at);
            if (line.isRow()) {
                closeWhile(head -> endsAbove(head, line));
                last = line.number;
                continue;
            }
            int below = 0;
            while (below < first.size() - 1
                    && at + below + 1 < lines.size()
                    && !lines.get(at + below + 1).isRow()) {
                below++;
            }
            int byLook = looksDiffer ? first.indexOf(look(line)) : -1;
            Head next = new Head(line, byLook >= 0 ? byLook : Math.max(0, first.size() - 1 - below));
            closeWhile(head ->
                    sums.containsKey(head.line.index) ? endsAbove(head, line) : BY_RANK.compare(head, next) >= 0);
            if (open.size() < MAX_LEVELS) {
                open.add(next);
            }
            last = line.number;
        }
        closeWhile(head -> true);
    }

    private String look(Line line) {
        String label = body.label(line);
        return List.of(line.look, RowLabels.isInCapitals(label), label.matches("(?s)\\d+[.)].*"))
                .toString();
    }

    private boolean endsAbove(Head head, Line line) {
        Sum sum = sums.get(head.line.index);
        if (head.line.has(Sign.PARENT)) {
            return line.depth <= head.line.depth && (sum == null || !sum.covers(line.index));
        }
        return sum != null && line.index > sum.last() && (body.hasAmount(line) || !line.isRow());
    }

    /** Closes the highest group that ends, and all within it. */
    private void closeWhile(Predicate<Head> ends) {
        while (open.stream().anyMatch(ends)) {
            Line head = open.removeLast().line;
            while (levels.size() <= open.size()) {
                levels.add(new ArrayList<>());
            }
            levels.get(open.size()).add(head.number + "-" + Math.max(head.number, last));
        }
    }
}
