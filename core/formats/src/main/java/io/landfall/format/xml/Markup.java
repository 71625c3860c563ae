package io.landfall.format.xml;

import java.util.Locale;
import java.util.regex.Pattern;

/** Distinguishes documents of tags from delimited text that has angle brackets. */
public final class Markup {
    private static final Pattern BEFORE = Pattern.compile("^(\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF)?\\s*");

    /** A first field such as {@code <DATE>} or {@code <b>Tea</b>}, with its delimiter. */
    private static final Pattern FIELD = Pattern.compile("<([^\\s<>?!]++)[^<>]*+>(?>.*?</\\1>)?(?: *[,;|]|\\t[^\\s<])");

    private Markup() {}

    /** The head of a document from its first tag on, in lower case and without the zeros of UTF-16; empty for other content. */
    public static String of(String head) {
        if (head.indexOf('<') < 0) {
            return "";
        }
        String text = BEFORE.matcher(head.replace("\0", "")).replaceFirst("").toLowerCase(Locale.ROOT);
        return text.startsWith("<") && !FIELD.matcher(text).lookingAt() ? text : "";
    }
}
