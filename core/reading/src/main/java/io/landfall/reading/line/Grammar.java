package io.landfall.reading.line;

import java.util.Arrays;
import java.util.List;

/**
 * Scores whole readings of a body, and gives each line its role in the best one. A reading scores the odds of its lines, less the
 * cost of each change of role: notes come in a block at the end, and rows follow a heading. The algorithm is Viterbi's, run from
 * both ends, so that each line also gets its margin over the best reading that differs in it.
 */
final class Grammar {
    private static final Role[] ROLES = Role.values();

    /** From a role to the next, both in the order of {@link Role}. A body begins as if after a row. */
    private static final double[][] COST = {
        {0, 0, 0, 1.5},
        {0, 0, 0, 1.5},
        {0, 0, 0.3, 1.5},
        {1.5, 0.5, 1, 0}
    };

    /** Of ending with each role. */
    private static final double[] COST_AT_END = {0, 0, 3, 0};

    private static final double IMPOSSIBLE = -1e6;

    private Grammar() {}

    /** Lines that are fixed as no rows take no part. */
    static void read(List<Line> all) {
        List<Line> lines =
                all.stream().filter(line -> !line.isFixed || line.isRow()).toList();
        int size = ROLES.length;
        double[] odds = new double[lines.size() * size];
        double[] upTo = new double[odds.length];
        double[] before = {0, IMPOSSIBLE, IMPOSSIBLE, IMPOSSIBLE};
        for (int at = 0; at < lines.size(); at++) {
            Line line = lines.get(at);
            for (int role = 0; role < size; role++) {
                odds[at * size + role] = role == 0 ? 0 : line.isFixed ? IMPOSSIBLE : line.odds(ROLES[role]);
                double best = Double.NEGATIVE_INFINITY;
                for (int earlier = 0; earlier < size; earlier++) {
                    best = Math.max(best, before[earlier] - COST[earlier][role]);
                }
                upTo[at * size + role] = best + odds[at * size + role];
            }
            System.arraycopy(upTo, at * size, before, 0, size);
        }
        double[] after = Arrays.stream(COST_AT_END).map(cost -> -cost).toArray();
        for (int at = lines.size() - 1; at >= 0; at--) {
            assign(lines.get(at), upTo, at * size, after);
            after = stepBack(odds, at * size, after);
        }
    }

    private static void assign(Line line, double[] upTo, int offset, double[] after) {
        int best = 1;
        for (int role = 2; role < after.length; role++) {
            best = upTo[offset + role] + after[role] > upTo[offset + best] + after[best] ? role : best;
        }
        if (!line.isFixed) {
            line.margin = upTo[offset + best] + after[best] - upTo[offset] - after[0];
            line.role = line.margin > 1e-6 ? ROLES[best] : Role.ROW;
        }
    }

    /** For each role of the line above, the best score from this line on. */
    private static double[] stepBack(double[] odds, int offset, double[] after) {
        double[] from = new double[after.length];
        Arrays.fill(from, Double.NEGATIVE_INFINITY);
        for (int earlier = 0; earlier < after.length; earlier++) {
            for (int role = 0; role < after.length; role++) {
                from[earlier] = Math.max(from[earlier], odds[offset + role] + after[role] - COST[earlier][role]);
            }
        }
        return from;
    }
}
