package io.landfall.reading.line;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises a table of one column of text whose lines have several values each. */
public final class UnsplitLines {

    private static final int MIN_LINES = 3;

    /** A name with its value, or a delimiter before a number. */
    private static final Pattern VALUES =
            Pattern.compile("^\\p{L}[\\p{L}\\d_ ]{0,60}=[^=]|[;|\t] ?-?\\d|,-?\\d[\\d.]{0,20},|\\S {3,80}-?\\d");

    private UnsplitLines() {}

    /** The first such line, if they are a tenth of all. */
    public static Optional<String> among(List<String> lines) {
        List<String> found = lines.stream().filter(VALUES.asPredicate()).toList();
        return found.size() >= MIN_LINES && 10 * found.size() >= lines.size()
                ? Optional.of(found.get(0))
                : Optional.empty();
    }
}
