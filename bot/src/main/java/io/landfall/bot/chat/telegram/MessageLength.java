package io.landfall.bot.chat.telegram;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts our HTML to the length that Telegram takes. Tags don't count, and an entity counts as one character. */
final class MessageLength {
    static final int MAX_TEXT = 4_096;
    static final int MAX_CAPTION = 1_024;

    private static final Pattern PIECE = Pattern.compile("<(/?)(\\w+)[^>]*>|&\\w+;|.", Pattern.DOTALL);

    private MessageLength() {}

    /** The text itself, or its beginning with all tags closed and an ellipsis. */
    static String fit(String html, int max) {
        Deque<String> open = new ArrayDeque<>();
        Matcher piece = PIECE.matcher(html);
        String cut = "";
        int length = 0;
        while (length <= max && piece.find()) {
            if (piece.group(2) == null) {
                length += Character.charCount(html.codePointAt(piece.start()));
                if (length >= max && cut.isEmpty()) {
                    cut = html.substring(0, piece.start()) + "…" + String.join("", open);
                }
            } else if (piece.group(1).isEmpty()) {
                open.push("</" + piece.group(2) + ">");
            } else {
                open.poll();
            }
        }
        return length <= max ? html : cut;
    }
}
