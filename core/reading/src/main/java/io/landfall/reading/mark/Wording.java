package io.landfall.reading.mark;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.row.HeaderKey;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A text as words, numbers and signs. Case and spaces do not count, and {@code #} stands for any number or month. */
public record Wording(String text, List<MatchResult> parts) {
    private static final Pattern PART = Pattern.compile("[\\p{L}\\p{M}]+|\\d+|\\S");
    private static final String ANY = "#";

    public static Wording of(String written) {
        String text = HeaderKey.tidy(written);
        return new Wording(text, PART.matcher(text).results().toList());
    }

    /** A text without what changes from month to month. */
    public static String general(String text) {
        return PART.matcher(HeaderKey.tidy(text)).replaceAll(part -> changes(part.group()) ? ANY : "$0");
    }

    private static boolean changes(String part) {
        return Character.isDigit(part.charAt(0)) || Vocabulary.month(part) > 0;
    }

    public static boolean hasLetters(String text) {
        return text.chars().anyMatch(Character::isLetter);
    }

    /** Whether this pattern is all of a text. */
    public boolean is(Wording other) {
        return parts.size() == other.parts.size() && begins(other);
    }

    /** Whether this pattern is a cell of some rows. */
    public boolean isIn(List<Row> rows) {
        return rows.stream().flatMap(row -> row.texts().stream()).anyMatch(cell -> is(of(cell)));
    }

    boolean begins(Wording other) {
        return standsIn(other, 0);
    }

    boolean ends(Wording other) {
        return standsIn(other, other.parts.size() - parts.size());
    }

    private boolean standsIn(Wording other, int from) {
        return parts.size() <= other.parts.size()
                && IntStream.range(0, parts.size()).allMatch(at -> {
                    String own = parts.get(at).group();
                    String found = other.parts.get(from + at).group();
                    return own.equalsIgnoreCase(found) || (own.equals(ANY) && changes(found));
                });
    }

    /** Its first parts. */
    public String start(int count) {
        return text.substring(0, parts.get(count - 1).end());
    }

    /** Its last parts. */
    public String end(int count) {
        return text.substring(parts.get(parts.size() - count).start());
    }
}
