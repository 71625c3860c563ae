package io.landfall.contract.dataset;

/** Shortens untrusted text and removes control characters, so that it fits into a one-line message. */
final class MessageExcerpt {
    private static final int LONGEST = 80;

    private MessageExcerpt() {}

    /** The text without control characters, at most 80 characters long. */
    static String of(String text) {
        int end = Math.min(text.length(), LONGEST);
        StringBuilder excerpt = new StringBuilder(end + 1);
        text.substring(0, end)
                .codePoints()
                .map(point -> isPrintable(point) ? point : '\uFFFD')
                .forEach(excerpt::appendCodePoint);
        return text.length() > LONGEST ? excerpt.append('…').toString() : excerpt.toString();
    }

    static String quoted(String text) {
        return "'" + of(text) + "'";
    }

    private static boolean isPrintable(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
