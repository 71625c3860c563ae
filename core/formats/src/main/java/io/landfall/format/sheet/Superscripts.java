package io.landfall.format.sheet;

import java.util.BitSet;

/**
 * Keeps raised digits apart from the number beside them: 123 with a raised 1 is {@code 123¹}, and not 1231. Words, such as units and
 * headers, keep their plain digits, since contracts name them so.
 */
public final class Superscripts {
    private static final String PLAIN = "0123456789()+-";
    private static final String RAISED = "⁰¹²³⁴⁵⁶⁷⁸⁹⁽⁾⁺⁻";

    /** A number may have the code of a currency. */
    private static final int MAX_LETTERS = 3;

    private Superscripts() {}

    /** The text of a cell, of which the characters at some indexes are set as superscript. */
    public static String shown(String text, BitSet raised) {
        if (raised.isEmpty() || text.chars().filter(Character::isLetter).count() > MAX_LETTERS) {
            return text;
        }
        StringBuilder shown = new StringBuilder(text);
        boolean hasNumber = false;
        boolean isBehindLetter = false;
        for (int at = 0; at < text.length(); at++) {
            char sign = text.charAt(at);
            if (!raised.get(at)) {
                hasNumber |= Character.isDigit(sign);
                isBehindLetter = Character.isLetter(sign);
            } else if (!isBehindLetter && PLAIN.indexOf(sign) >= 0) {
                shown.setCharAt(at, RAISED.charAt(PLAIN.indexOf(sign)));
            }
        }
        return hasNumber ? shown.toString() : text;
    }
}
