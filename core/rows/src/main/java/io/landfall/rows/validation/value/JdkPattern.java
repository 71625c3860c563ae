package io.landfall.rows.validation.value;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Matches short texts with java.util.regex, which is ten times faster than RE2/J. It is used only where both engines
 * agree, and where backtracking and recursion are bounded. Not thread-safe.
 */
final class JdkPattern {
    private static final int LONGEST = 128;
    private static final int MOST_GROUPS = 8;

    /** Limit of backtracking steps; enough for ordinary texts. Some patterns would need 2^128 steps. */
    private static final int MOST_STEPS = 2_000;

    /** Nested classes, intersections and octal escapes, which RE2 interprets differently. */
    private static final Pattern READ_DIFFERENTLY = Pattern.compile("\\[[^\\]]*\\[|&&|\\\\\\d");

    private final Counted text = new Counted();
    private final Matcher matcher;

    private JdkPattern(Pattern pattern) {
        this.matcher = pattern.matcher("");
    }

    /** Compiles an RE2 pattern, if java.util.regex interprets it in the same way. */
    static Optional<JdkPattern> of(String pattern) {
        long groups = pattern.chars().filter(sign -> sign == '(').count();
        if (groups > MOST_GROUPS || READ_DIFFERENTLY.matcher(pattern).find()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new JdkPattern(Pattern.compile(pattern)));
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    /** Whether the whole text matches; empty if RE2/J must decide. */
    Optional<Boolean> matches(byte[] bytes, int start, int length) {
        if (length > LONGEST || !isPlain(bytes, start, start + length)) {
            return Optional.empty();
        }
        text.begin(bytes, start, length);
        try {
            return Optional.of(matcher.reset(text).matches());
        } catch (TooManyStepsException e) {
            return Optional.empty();
        }
    }

    /** Whether a text is printable ASCII. The engines differ in their classification of other characters. */
    private static boolean isPlain(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] < ' ' || bytes[i] > '~') {
                return false;
            }
        }
        return true;
    }

    private static final class TooManyStepsException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooManyStepsException() {
            super("", null, false, false);
        }
    }

    /** An ASCII text that throws an exception after a number of character reads. */
    private static final class Counted implements CharSequence {
        private final byte[] bytes = new byte[LONGEST];
        private int length;
        private int steps;

        void begin(byte[] source, int start, int count) {
            System.arraycopy(source, start, bytes, 0, count);
            length = count;
            steps = 0;
        }

        @Override
        public char charAt(int index) {
            if (++steps > MOST_STEPS) {
                throw new TooManyStepsException();
            }
            return (char) bytes[index];
        }

        @Override
        public int length() {
            return length;
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return toString().substring(start, end);
        }

        @Override
        public String toString() {
            return new String(bytes, 0, length, StandardCharsets.US_ASCII);
        }
    }
}
