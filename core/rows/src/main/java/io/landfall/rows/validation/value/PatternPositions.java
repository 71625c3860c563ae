package io.landfall.rows.validation.value;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The positions of an RE2 pattern, each of which matches one character, and which may follow which (Glushkov's construction). It reads
 * only groups, alternatives and repetitions; what a position matches is left to RE2. Position 0 is the start of the text.
 */
final class PatternPositions {
    private static final int MAX_LENGTH = 500;

    /** Counted repetitions are written out, and may be nested. */
    private static final int MAX_ATOMS = 1_000;

    private static final String IGNORE_CASE = "(?i)";

    /** A class without inner brackets, a Unicode class, a short escape, or a character that stands for itself or for any. */
    private static final Pattern CHARACTER = Pattern.compile("\\[\\^?+]?+(?:[^\\[\\]\\\\]++|\\\\.)*+]"
            + "|\\\\[pP](?:\\{[^}]*}|.)"
            + "|\\\\[dDsSwWt\\p{Punct} ]"
            + "|[^\\\\\\[(){|*+?^$]");

    private static final Pattern REPETITION =
            Pattern.compile("(?:([*+?])|\\{(0|[1-9]\\d{0,3})(,([1-9]\\d{0,3})?)?})\\??");

    private final String pattern;
    private final String flags;
    private final List<String> characters = new ArrayList<>(List.of(""));
    private final List<BitSet> followers = new ArrayList<>(List.of(new BitSet()));
    private final BitSet ends = new BitSet();
    private int at;
    private int atoms;
    private boolean isKnown = true;

    /** A part of the pattern, by the positions that may match its first and its last character. */
    private record Part(BitSet first, BitSet last, boolean mayBeEmpty) {
        static Part empty() {
            return new Part(new BitSet(), new BitSet(), true);
        }

        static Part of(int position) {
            BitSet one = new BitSet();
            one.set(position);
            return new Part(one, one, false);
        }

        Part or(Part other) {
            return new Part(union(first, other.first), union(last, other.last), mayBeEmpty || other.mayBeEmpty);
        }
    }

    private PatternPositions(String pattern) {
        this.pattern = pattern;
        this.flags = pattern.startsWith(IGNORE_CASE) ? IGNORE_CASE : "";
        this.at = flags.length();
        skip("^");
        Part whole = joined(Part.of(0), alternatives());
        ends.or(whole.last());
    }

    /** Empty if a valid pattern is too large or has other syntax, such as word boundaries. */
    static Optional<PatternPositions> of(String pattern) {
        return pattern.length() > MAX_LENGTH
                ? Optional.empty()
                : Optional.of(new PatternPositions(pattern))
                        .filter(read -> read.isKnown && read.at == pattern.length());
    }

    /** The pattern of the one character that a position matches. */
    String character(int position) {
        return flags + characters.get(position);
    }

    /** The positions that may follow any of some. */
    BitSet after(BitSet positions) {
        BitSet next = new BitSet();
        positions.stream().forEach(position -> next.or(followers.get(position)));
        return next;
    }

    /** Whether a matching text may end at any of some positions. */
    boolean mayEndAt(BitSet positions) {
        return ends.intersects(positions);
    }

    private Part alternatives() {
        Part all = sequence();
        while (skip("|")) {
            all = all.or(sequence());
        }
        return all;
    }

    private Part sequence() {
        Part all = Part.empty();
        while (isKnown && at < pattern.length() && "|)".indexOf(pattern.charAt(at)) < 0) {
            boolean isAnchor = at == pattern.length() - 1 && skip("$");
            all = isAnchor ? all : joined(all, repeated());
        }
        return all;
    }

    private Part repeated() {
        int start = at;
        Part copy = atom();
        Matcher repetition = REPETITION.matcher(pattern).region(at, pattern.length());
        if (!repetition.lookingAt()) {
            return copy;
        }
        String sign = repetition.group(1);
        int min = sign == null ? Integer.parseInt(repetition.group(2)) : sign.equals("+") ? 1 : 0;
        int max = repetition.group(4) == null ? min : Integer.parseInt(repetition.group(4));
        boolean isEndless = sign == null ? ",".equals(repetition.group(3)) : !sign.equals("?");
        int copies = sign == null && !isEndless ? max : Math.max(1, min);
        Part all = Part.empty();
        for (int n = 0; n < copies && isKnown; n++) {
            if (n > 0) {
                at = start;
                copy = atom();
            }
            all = joined(all, n < min ? copy : copy.or(Part.empty()));
        }
        if (isEndless) {
            link(copy, copy);
        }
        at = repetition.end();
        return all;
    }

    private Part atom() {
        isKnown &= ++atoms <= MAX_ATOMS;
        if (skip("(?:") || skip("(")) {
            Part group = alternatives();
            isKnown &= skip(")");
            return group;
        }
        Matcher character = CHARACTER.matcher(pattern).region(at, pattern.length());
        if (!character.lookingAt()) {
            isKnown = false;
            return Part.empty();
        }
        at = character.end();
        characters.add(character.group());
        followers.add(new BitSet());
        return Part.of(characters.size() - 1);
    }

    private Part joined(Part front, Part back) {
        link(front, back);
        return new Part(
                front.mayBeEmpty() ? union(front.first(), back.first()) : front.first(),
                back.mayBeEmpty() ? union(front.last(), back.last()) : back.last(),
                front.mayBeEmpty() && back.mayBeEmpty());
    }

    private void link(Part front, Part back) {
        front.last().stream().forEach(position -> followers.get(position).or(back.first()));
    }

    private boolean skip(String signs) {
        boolean isNext = pattern.startsWith(signs, at);
        at += isNext ? signs.length() : 0;
        return isNext;
    }

    private static BitSet union(BitSet one, BitSet other) {
        BitSet both = (BitSet) one.clone();
        both.or(other);
        return both;
    }
}
