package io.landfall.format.sheet;

import io.landfall.format.record.CellType;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the format of a cell makes of its number.
 *
 * @param mask of a code: a zero for each digit, with the signs between them
 * @param sign the text that a number is shown with, such as a currency; empty if there is none
 */
public record NumberStyle(CellType type, String mask, String sign) {

    /** A number as it is. */
    public static final NumberStyle PLAIN = of(CellType.NUMBER);

    private static final int MAX_CODE_LENGTH = 1_000;
    private static final Pattern MASK = Pattern.compile("0[0 -]{0,38}0");

    private static final Pattern SIGN =
            Pattern.compile("\\[\\$([^]-]{1,8})|\" ?([^\" ]{1,8}) ?\"|(?<![\\[_])(\\p{Sc})");

    /** A style that is no code. */
    public static NumberStyle of(CellType type) {
        return new NumberStyle(type, "", "");
    }

    /** The built-in number formats (ECMA-376 part 1, 18.8.30). */
    public static NumberStyle builtIn(int format) {
        return switch (format) {
            case 9, 10 -> of(CellType.PERCENT);
            case 14, 15, 16, 17, 22, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 57, 58 -> of(CellType.DATE);
            case 18, 19, 20, 21, 32, 33, 34, 35, 45, 47 -> of(CellType.TIME);
            case 46 -> of(CellType.DURATION);
            default -> PLAIN;
        };
    }

    /** Classifies a format code by its letters outside of quotes, escapes and brackets. */
    public static NumberStyle ofCode(String code) {
        StringBuilder letters = new StringBuilder();
        boolean quoted = false;
        int i = 0;
        for (; i < Math.min(code.length(), MAX_CODE_LENGTH) && (quoted || code.charAt(i) != ';'); i++) {
            char c = Character.toLowerCase(code.charAt(i));
            if (c == '"') {
                quoted = !quoted;
            } else if (!quoted && (c == '\\' || c == '_' || c == '*')) {
                i++;
            } else if (!quoted && c == '[') {
                int end = code.indexOf(']', i);
                String inside = end < 0 ? "" : code.substring(i + 1, end).toLowerCase(Locale.ROOT);
                if (inside.matches("h+|m+|s+")) {
                    return of(CellType.DURATION);
                }
                i = end < 0 ? code.length() : end;
            } else if (!quoted) {
                letters.append(c);
            }
        }
        String mask =
                code.substring(0, Math.min(i, code.length())).replace("\\", "").replace("\"", "");
        if (MASK.matcher(mask).matches() && mask.startsWith("00")) {
            return new NumberStyle(CellType.CODE, mask, "");
        }
        CellType type = byLetters(letters.toString().replace("general", "").replace("am/pm", "h"));
        return new NumberStyle(
                type, "", type == CellType.NUMBER ? signIn(code.substring(0, Math.min(i, code.length()))) : "");
    }

    private static String signIn(String code) {
        Matcher sign = SIGN.matcher(code);
        return sign.find() ? sign.group().replace("[$", "").replace("\"", "").strip() : "";
    }

    private static CellType byLetters(String shown) {
        boolean isTime = shown.contains("h") || shown.contains("s");
        if (shown.contains("y") || shown.contains("d") || (shown.contains("m") && !isTime)) {
            return CellType.DATE;
        }
        return isTime ? CellType.TIME : shown.contains("%") ? CellType.PERCENT : CellType.NUMBER;
    }

    /** Puts digits into the mask, from the right. */
    String codeOf(String digits) {
        char[] code = mask.toCharArray();
        int left = digits.length();
        for (int i = code.length - 1; i >= 0 && left > 0; i--) {
            if (code[i] == '0') {
                code[i] = digits.charAt(--left);
            }
        }
        return digits.substring(0, left) + new String(code);
    }

    /** The number that a code was made of. */
    static String numberOf(String code) {
        return new BigDecimal(code.replace("-", "").replace(" ", "")).toPlainString();
    }
}
