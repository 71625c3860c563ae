package io.landfall.contract.text;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.nio.file.FileSystems;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A glob with java.nio's syntax for paths with {@code /}. It matches in linear time; java.nio's own matcher can take
 * minutes for a name of 250 characters.
 */
public final class Glob {
    private static final String PLAIN = "[^*?\\[\\]{}\\\\/]*";

    /** Globs such as {@code *.csv} and {@code **.{csv,xlsx}}, which need only the end of a path. */
    private static final Pattern ENDINGS = Pattern.compile("\\*\\*?(" + PLAIN + ")(?:\\{(" + PLAIN + ")\\})?");

    private final List<String> suffixes;
    private final boolean crossesFolders;
    private final Pattern pattern;

    private Glob(String glob) {
        this.crossesFolders = glob.startsWith("**");
        Matcher endings = ENDINGS.matcher(glob);
        this.suffixes = endings.matches()
                ? Stream.of(Objects.requireNonNullElse(endings.group(2), "").split(",", -1))
                        .map(ending -> endings.group(1) + ending)
                        .toList()
                : List.of();
        this.pattern = Pattern.compile(regex(glob), Pattern.DOTALL);
    }

    /**
     * Compiles a glob.
     *
     * @throws java.util.regex.PatternSyntaxException if it is invalid
     */
    public static Glob of(String glob) {
        String composed = NameSpellings.composed(glob);
        FileSystems.getDefault().getPathMatcher("glob:" + composed);
        return new Glob(composed);
    }

    /** Whether a whole path, relative to the dataset's folder, matches. */
    public boolean matches(String written) {
        String path = NameSpellings.composed(written);
        for (String suffix : suffixes) {
            if (path.endsWith(suffix)) {
                return crossesFolders || path.indexOf('/') < 0;
            }
        }
        return suffixes.isEmpty() && pattern.matches(path);
    }

    private static String regex(String glob) {
        StringBuilder regex = new StringBuilder();
        boolean group = false;
        for (int i = 0; i < glob.length(); i++) {
            char sign = glob.charAt(i);
            if (sign == '*' && i + 1 < glob.length() && glob.charAt(i + 1) == '*') {
                regex.append(".*");
                i++;
            } else if (sign == '[') {
                int end = glob.indexOf(']', i + 1);
                regex.append(characters(glob.substring(i + 1, end)));
                i = end;
            } else if (sign == '\\') {
                regex.append(Pattern.quote(glob.substring(++i, i + 1)));
            } else if (sign == '{' || (sign == '}' && group)) {
                group = sign == '{';
                regex.append(group ? "(?:" : ")");
            } else {
                regex.append(
                        switch (sign) {
                            case '*' -> "[^/]*";
                            case '?' -> "[^/]";
                            case ',' -> group ? "|" : ",";
                            default -> Pattern.quote(String.valueOf(sign));
                        });
            }
        }
        return regex.toString();
    }

    /** Translates a character class. Only {@code !} at its start and {@code -} are special. */
    private static String characters(String inside) {
        boolean not = inside.startsWith("!");
        String members = inside.substring(not ? 1 : 0);
        StringBuilder regex = new StringBuilder(not ? "[^/" : "[").append(members.startsWith("-") ? "\\" : "");
        members.chars()
                .forEach(sign ->
                        regex.append("\\[]^&".indexOf(sign) >= 0 ? "\\" : "").append((char) sign));
        return regex.append(']').toString();
    }
}
