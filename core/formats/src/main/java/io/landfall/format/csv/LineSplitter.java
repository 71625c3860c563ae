package io.landfall.format.csv;

import io.landfall.contract.reading.Syntax;
import io.landfall.format.record.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** Splits a line by the grammars that are not RFC 4180. */
public final class LineSplitter {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*+)\"(?!\\S)|\\S++");

    private LineSplitter() {}

    /** The cells of a line, by a syntax that {@linkplain Syntax#needsRewriting needs rewriting} and has a record in each line. */
    public static List<String> cells(String line, Syntax syntax) {
        if (syntax.kind() == Syntax.Kind.RULED) {
            return Ruler.cells(line, syntax);
        }
        if (syntax.kind() == Syntax.Kind.SPACES) {
            return WORD.matcher(line)
                    .results()
                    .limit(TextGrid.MAX_FIELDS + 1L)
                    .map(word -> word.group(1) == null ? word.group() : word.group(1))
                    .toList();
        }
        return syntax.kind() == Syntax.Kind.ALIGNED
                ? aligned(line, syntax.cuts())
                : loose(
                        syntax.kind() == Syntax.Kind.QUOTED_LINES && isQuoted(line)
                                ? undoubled(line.substring(1, line.length() - 1))
                                : line,
                        syntax.delimiter(),
                        syntax.kind() == Syntax.Kind.PADDED_QUOTES
                                ? sign -> sign != syntax.delimiter() && Row.isSpace((char) sign)
                                : sign -> sign == ' ');
    }

    /** Whether a whole line is one field in quotes. */
    public static boolean isQuoted(String line) {
        return line.length() > 2
                && line.startsWith("\"")
                && line.endsWith("\"")
                && !line.substring(1, line.length() - 1).replace("\"\"", "").contains("\"");
    }

    /** A word is never cut: a line that does not keep to the columns stays one cell. */
    private static List<String> aligned(String line, List<Integer> cuts) {
        List<String> cells = new ArrayList<>();
        int from = 0;
        for (int cut : cuts) {
            int to = Math.min(cut, line.length());
            if (to < line.length() && line.charAt(to) != ' ' && line.charAt(to - 1) != ' ') {
                return List.of(line.strip());
            }
            cells.add(line.substring(from, to).strip());
            from = to;
        }
        cells.add(line.substring(from).strip());
        return Collections.unmodifiableList(cells);
    }

    private static List<String> loose(String line, char delimiter, IntPredicate isPadding) {
        List<String> cells = new ArrayList<>();
        for (int from = 0; from <= line.length() && cells.size() <= TextGrid.MAX_FIELDS; ) {
            int start = behind(isPadding, line, from);
            int closing = line.startsWith("\"", start) ? closing(line, start + 1, delimiter, isPadding) : -1;
            int end = line.indexOf(delimiter, Math.max(from, closing));
            end = end < 0 ? line.length() : end;
            cells.add(closing < 0 ? line.substring(from, end) : undoubled(line.substring(start + 1, closing)));
            from = end + 1;
        }
        return cells;
    }

    /** The quote that ends the field; -1 if a delimiter after a lone quote comes first, or nothing. */
    private static int closing(String line, int from, char delimiter, IntPredicate isPadding) {
        int quotes = 0;
        boolean lone = false;
        for (int at = from; at < line.length(); at++) {
            char c = line.charAt(at);
            if (c == '"') {
                quotes++;
                int next = behind(isPadding, line, at + 1);
                if ((next == line.length() || line.charAt(next) == delimiter)
                        && (lone || quotes % 2 == 1 || next == line.length())) {
                    return at;
                }
            } else if (quotes % 2 == 1) {
                if (c == delimiter || line.charAt(at - 2) == delimiter) {
                    return -1;
                }
                lone = true;
            }
        }
        return -1;
    }

    private static String undoubled(String text) {
        return text.replace("\"\"", "").contains("\"") ? text : text.replace("\"\"", "\"");
    }

    private static int behind(IntPredicate isPadding, String line, int from) {
        int at = from;
        while (at < line.length() && isPadding.test(line.charAt(at))) {
            at++;
        }
        return at;
    }
}
