package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.words.FormulaNotation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Splits a formula into tokens. It accepts any text; the {@link Parser} finds the mistakes. */
public final class FormulaText {
    private static final String NAME = FormulaNotation.NAME;
    private static final Pattern TOKEN = Pattern.compile(
            "(?<DATASET>" + NAME + "!(?=\\[))|(?<NAME>" + NAME + ")"
                    + "|(?<TEXT>" + FormulaNotation.TEXT + ")"
                    + "|(?<NUMBER>(?:[0-9]+\\.?[0-9]*|\\.[0-9]+)(?:[eE][-+]?[0-9]+)?)"
                    + "|(?<WORD>[\\p{L}_]\\w*)|(?<SIGN><=|>=|<>|!=|==|\\|\\||\\S)",
            Pattern.UNICODE_CHARACTER_CLASS);

    private FormulaText() {}

    /** What a token is. */
    public enum Kind {
        /** {@code [vehicles]!}; the name that follows is a column of that dataset. */
        DATASET,
        NAME,
        TEXT,
        NUMBER,
        WORD,
        SIGN
    }

    /**
     * A token.
     *
     * @param text without brackets or quotes
     * @param end the offset behind it
     */
    public record Token(Kind kind, String text, int start, int end) {}

    /** All tokens. A bracket or quote that is never closed is a sign. */
    public static List<Token> tokens(String formula) {
        List<Token> tokens = new ArrayList<>();
        Matcher found = TOKEN.matcher(formula);
        while (found.find()) {
            Kind kind = Stream.of(Kind.values())
                    .filter(each -> found.group(each.name()) != null)
                    .findFirst()
                    .orElseThrow();
            String written = found.group();
            String text = switch (kind) {
                case DATASET ->
                    unquoted(written.substring(0, written.length() - 1)).strip();
                case NAME, TEXT -> unquoted(written);
                case NUMBER, WORD, SIGN -> written;
            };
            tokens.add(new Token(kind, text, found.start(), found.end()));
        }
        return tokens;
    }

    private static String unquoted(String written) {
        String last = written.substring(written.length() - 1);
        return written.substring(1, written.length() - 1).replace(last + last, last);
    }

    /** A name as a formula has it. */
    public static String bracketed(String name) {
        return "[" + name.replace("]", "]]") + "]";
    }

    /** The names of its own dataset's columns and parameters. */
    public static List<String> names(String formula) {
        return own(formula).map(Token::text).distinct().toList();
    }

    /** The other datasets that it reads. */
    public static List<String> datasets(String formula) {
        return tokens(formula).stream()
                .filter(token -> token.kind() == Kind.DATASET)
                .map(Token::text)
                .distinct()
                .toList();
    }

    /** The formula with other {@link #names}. */
    public static String renamed(String formula, UnaryOperator<String> rename) {
        return replaced(formula, own(formula), name -> bracketed(rename.apply(name)));
    }

    /** The formula with other {@link #datasets}. */
    public static String withDatasets(String formula, UnaryOperator<String> rename) {
        return replaced(
                formula,
                tokens(formula).stream().filter(token -> token.kind() == Kind.DATASET),
                name -> bracketed(rename.apply(name)) + "!");
    }

    private static String replaced(String formula, Stream<Token> names, UnaryOperator<String> written) {
        StringBuilder result = new StringBuilder();
        int done = 0;
        for (Token name : names.toList()) {
            result.append(formula, done, name.start()).append(written.apply(name.text()));
            done = name.end();
        }
        return result.append(formula, done, formula.length()).toString();
    }

    private static Stream<Token> own(String formula) {
        List<Token> tokens = tokens(formula);
        return IntStream.range(0, tokens.size())
                .filter(at -> at == 0 || tokens.get(at - 1).kind() != Kind.DATASET)
                .mapToObj(tokens::get)
                .filter(token -> token.kind() == Kind.NAME);
    }
}
