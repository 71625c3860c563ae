package io.landfall.reading.line;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Learns from a first reading how this table writes its sums and headings, and gives the lines that are written so a sign. */
final class Likeness {
    private Likeness() {}

    /** The roles of the lines that have one look, or one name. */
    private static final class Tally {
        int rows;
        int sums;
        int headings;

        void add(Line line) {
            rows += line.isRow() ? 1 : 0;
            sums += line.role == Role.SUM ? 1 : 0;
            headings += line.role == Role.HEADING ? 1 : 0;
        }
    }

    static void sign(Body body) {
        signLooks(body.lines);
        signNames(body.where(line -> line.has(Sign.VALUES) && line.name != 0));
    }

    private static void signLooks(List<Line> lines) {
        Map<Integer, Tally> looks = tallies(lines, lines, line -> line.look);
        int mostRows =
                looks.values().stream().mapToInt(tally -> tally.rows).max().orElse(0);
        for (Line line : lines) {
            Tally alike = looks.getOrDefault(line.look, new Tally());
            if (alike.rows < mostRows) {
                int sums = alike.sums - (line.role == Role.SUM ? 1 : 0);
                int headings = alike.headings - (line.role == Role.HEADING ? 1 : 0);
                boolean standsOut = line.isLabelled()
                        || line.hasAny(Sign.BOLD, Sign.PARENT, Sign.LACKS_NAMES, Sign.BESIDE_STATISTIC);
                line.set(Sign.LIKE_SUMS, standsOut && sums > 0 && 2 * sums >= alike.rows);
                line.set(Sign.LIKE_HEADINGS, line.has(Sign.NO_VALUES) && headings > 0 && 8 * headings >= alike.rows);
                line.set(Sign.STRAY, line.has(Sign.STRAY) && !line.has(Sign.LIKE_HEADINGS));
            }
        }
    }

    /** A name such as "Turnover of the day" needs no list of words. */
    private static void signNames(List<Line> lines) {
        List<Line> proven = lines.stream()
                .filter(line -> line.role == Role.SUM && line.isProven)
                .toList();
        Map<Integer, Tally> names = tallies(proven, lines, line -> line.name);
        for (Line line : lines) {
            Tally alike = names.get(line.name);
            line.set(Sign.NAMED_LIKE_SUMS, alike != null && alike.sums > 1 && alike.sums >= 2 * alike.rows);
        }
    }

    /** Counts the lines that have the key of one of some examples. Those that a person left out teach nothing. */
    private static Map<Integer, Tally> tallies(List<Line> examples, List<Line> lines, ToIntFunction<Line> key) {
        Map<Integer, Tally> tallies = new HashMap<>();
        examples.forEach(line -> tallies.computeIfAbsent(key.applyAsInt(line), any -> new Tally()));
        for (Line line : lines) {
            Tally tally = tallies.get(key.applyAsInt(line));
            if (tally != null && (line.isRow() || !line.isFixed)) {
                tally.add(line);
            }
        }
        return tallies;
    }
}
