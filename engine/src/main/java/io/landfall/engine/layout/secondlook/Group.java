package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.secondlook.Figures.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A line of a sheet with the lower-ranking lines below it.
 *
 * @param level 0 at the top
 * @param parts the lines whose sums it should have: its items, or its own groups if these have numbers
 * @param inside all lines below it, to its end
 */
record Group(Line head, int level, List<Line> parts, List<Line> inside) {

    private static final int MAX_LEVELS = 8;

    /** The groups in their order, from the depth of each line. */
    static List<Group> in(List<Line> lines, int[] depths) {
        List<Group> groups = new ArrayList<>();
        collect(lines, depths, 0, lines.size(), 0, groups);
        groups.sort(Comparator.comparingLong(group -> group.head().number()));
        return groups;
    }

    private static List<Line> collect(List<Line> lines, int[] depths, int from, int to, int level, List<Group> groups) {
        List<Line> parts = new ArrayList<>();
        int at = from;
        while (at < to) {
            int end = at + 1;
            while (end < to && depths[end] > depths[at] && level < MAX_LEVELS) {
                end++;
            }
            Line line = lines.get(at);
            if (end == at + 1) {
                parts.add(line);
            } else {
                List<Line> own = collect(lines, depths, at + 1, end, level + 1, groups);
                groups.add(new Group(line, level, own, lines.subList(at + 1, end)));
                parts.addAll(line.hasNumbers() ? List.of(line) : own);
            }
            at = end;
        }
        return parts;
    }

    /** As {@link io.landfall.contract.reading.Lines#groups()} has them. */
    static List<String> notation(List<Group> groups) {
        return List.copyOf(groups.stream()
                .collect(Collectors.groupingBy(
                        Group::level, TreeMap::new, Collectors.mapping(Group::span, Collectors.joining(","))))
                .values());
    }

    private String span() {
        return head.number() + "-" + inside.get(inside.size() - 1).number();
    }

    /** Whether its head has fewer cells than most of its lines. */
    boolean lacksCells() {
        return 2 * inside.stream().filter(line -> line.filled() > head.filled()).count() >= inside.size();
    }
}
