package io.landfall.reading.decision;

import java.util.BitSet;

/**
 * What was decided about the lines of one text or sheet, apart from their signs. Each set has the numbers of lines.
 *
 * @param marked left out by a mark or by the contract
 * @param answered left out by an answer
 * @param likeAnswered left out by an answer that was given for another file
 * @param kept rows by a mark or an answer
 * @param weighed left out as sums, or by the outcome of a question. The audit alone does not make them rows
 * @param mustBeRows a constraint for the search, from the audit of an earlier one
 */
public record LineDecisions(
        BitSet marked, BitSet answered, BitSet likeAnswered, BitSet kept, BitSet weighed, BitSet mustBeRows) {

    /** Nothing is decided yet. */
    public LineDecisions() {
        this(new BitSet(), new BitSet(), new BitSet(), new BitSet(), new BitSet(), new BitSet());
    }

    public static void add(BitSet lines, long line) {
        lines.set(Math.toIntExact(line));
    }

    public static boolean has(BitSet lines, long line) {
        return line < lines.length() && lines.get((int) line);
    }
}
