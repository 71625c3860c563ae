package io.landfall.contract.text;

import com.google.re2j.Pattern;
import java.nio.file.FileSystems;
import java.util.Optional;

/**
 * A glob with java.nio's syntax for paths with {@code /}. It matches in linear time; java.nio's own matcher can take
 * minutes for a name of 250 characters.
 */
public final class Glob {
    private static final String SPECIAL = "*?[]{}\\";

    private final Optional<String> suffix;
    private final Pattern pattern;

    private Glob(String glob) {
        String rest = glob.startsWith("*") ? glob.substring(1) : "*";
        boolean plain = rest.chars().noneMatch(sign -> SPECIAL.indexOf(sign) >= 0 || sign == '/');
        this.suffix = plain ? Optional.of(rest) : Optional.empty();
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
        return suffix.isPresent() ? path.endsWith(suffix.get()) && path.indexOf('/') < 0 : pattern.matches(path);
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
