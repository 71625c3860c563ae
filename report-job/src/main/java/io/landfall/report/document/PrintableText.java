package io.landfall.report.document;

/**
 * Cleans untrusted text for documents: replaces control characters, unpaired surrogates and direction marks, and
 * shortens very long text.
 */
final class PrintableText {
    private static final int LONGEST = 2_000;
    private static final int REPLACEMENT = 0xFFFD;

    private PrintableText() {}

    static String of(String text) {
        return of(text, LONGEST);
    }

    static String of(String text, int maxLength) {
        StringBuilder clean = new StringBuilder(Math.min(text.length(), maxLength) + 1);
        text.codePoints().limit(maxLength).map(PrintableText::printable).forEach(clean::appendCodePoint);
        if (text.codePointCount(0, text.length()) > maxLength) {
            clean.append('…');
        }
        return clean.toString().strip();
    }

    private static int printable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> ' ';
            case Character.SURROGATE, Character.UNASSIGNED, Character.PRIVATE_USE, Character.FORMAT -> REPLACEMENT;
            default -> codePoint;
        };
    }
}
