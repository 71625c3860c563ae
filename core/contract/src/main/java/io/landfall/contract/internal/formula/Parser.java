package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.internal.words.FunctionNames;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads exactly one expression, as people write it in a spreadsheet. Its grammar has no queries, tables or comments. */
public final class Parser {
    private static final int MAX_DEPTH = 50;
    private static final Map<String, String> SPELLINGS = Map.of(
            "==", "=", "!=", "<>", "≠", "<>", "≤", "<=", "≥", ">=", "||", "&", "×", "*", "·", "*", "÷", "/", "−", "-");
    private static final List<Set<String>> ARITHMETIC = List.of(Set.of("&"), Set.of("+", "-"), Set.of("*", "/"));
    private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

    private final List<Token> tokens;
    private final boolean hasSemicolons;
    private final DecimalCommas commas;
    private int next;
    private int depth;
    private int openLists;

    private Parser(String formula) {
        tokens = FormulaText.tokens(formula);
        commas = new DecimalCommas(formula, tokens);
        hasSemicolons = tokens.stream().anyMatch(token -> spelling(token).equals(";"));
    }

    /** Throws a {@link FormulaException} at the first mistake. */
    public static Node parse(String formula) {
        Parser parser = new Parser(formula);
        Node separated = parser.whole();
        String withPoints = parser.commas.withPoints();
        return withPoints.equals(formula) || commasOf(withPoints).isEmpty()
                ? separated
                : new Parser(withPoints).whole();
    }

    /** What the commas of a formula mean; empty if it has a mistake, which {@link #parse} reports. */
    static Optional<DecimalCommas> commasOf(String formula) {
        Parser parser = new Parser(formula);
        try {
            parser.whole();
            return Optional.of(parser.commas);
        } catch (FormulaException e) {
            return Optional.empty();
        }
    }

    private Node whole() {
        takes("=");
        Node whole = joined("OR");
        if (next < tokens.size()) {
            throw unexpected(take());
        }
        return whole;
    }

    private Node joined(String word) {
        Node left = word.equals("OR") ? joined("AND") : negation();
        while (peek().equals(word)) {
            left = Node.of(Kind.WORD, word, take(), left, word.equals("OR") ? joined("AND") : negation());
        }
        return left;
    }

    private Node negation() {
        return peek().equals("NOT") ? Node.of(Kind.WORD, "NOT", take(), negation()) : comparison();
    }

    private Node comparison() {
        Node left = arithmetic(0);
        if (COMPARISONS.contains(peek())) {
            Node compared = Node.of(Kind.SIGN, peek(), take(), left, arithmetic(0));
            if (COMPARISONS.contains(peek())) {
                throw new FormulaException(Message.of("formula.two-comparisons")).at(take());
            }
            return compared;
        }
        if (!Set.of("IS", "NOT", "IN", "BETWEEN").contains(peek())) {
            return left;
        }
        takes("IS");
        boolean isNegated = takes("NOT");
        Token word = take();
        Node test = switch (spelling(word)) {
            case "NULL" -> Node.of(Kind.WORD, "ISBLANK", word, left);
            case "IN" -> among(word, left);
            case "BETWEEN" -> between(word, left);
            default -> throw unexpected(word);
        };
        return isNegated ? Node.of(Kind.WORD, "NOT", word, test) : test;
    }

    private Node among(Token word, Node value) {
        List<Node> items = peek().equals("(") ? list(word) : List.of(value());
        if (items.size() == 1 && items.get(0).kind() == Kind.DATASET) {
            return Node.of(Kind.WORD, "IN", word, value, items.get(0));
        }
        return Node.of(
                Kind.WORD,
                "OR",
                word,
                items.stream()
                        .map(item -> Node.of(Kind.SIGN, "=", item.token(), value, item))
                        .toArray(Node[]::new));
    }

    private Node between(Token word, Node value) {
        Node above = Node.of(Kind.SIGN, ">=", word, value, arithmetic(0));
        if (!takes("AND")) {
            throw unexpected(take());
        }
        return Node.of(Kind.WORD, "AND", word, above, Node.of(Kind.SIGN, "<=", word, value, arithmetic(0)));
    }

    private Node arithmetic(int level) {
        if (level == ARITHMETIC.size()) {
            return power();
        }
        Node left = arithmetic(level + 1);
        while (ARITHMETIC.get(level).contains(peek())) {
            left = Node.of(Kind.SIGN, peek(), take(), left, arithmetic(level + 1));
        }
        return left;
    }

    /** Spreadsheets and textbooks disagree on {@code -x^2}, so it needs brackets. */
    private Node power() {
        boolean isNegative = peek().equals("-");
        Node left = signed();
        while (peek().equals("^")) {
            if (isNegative) {
                throw new FormulaException(Message.of("formula.negative-power")).at(take());
            }
            left = Node.of(Kind.WORD, "POWER", take(), left, signed());
        }
        return left;
    }

    private Node signed() {
        if (peek().equals("-") || peek().equals("+")) {
            Token sign = take();
            Node value = signed();
            return value.kind() == Kind.NUMBER && Character.isDigit(value.text().charAt(0))
                    ? Node.of(Kind.NUMBER, spelling(sign) + value.text(), value.token())
                    : Node.of(Kind.SIGN, spelling(sign), sign, Node.of(Kind.NUMBER, "0", sign), value);
        }
        if (++depth > MAX_DEPTH) {
            throw new FormulaException(Message.of("formula.too-complex")).at(take());
        }
        Node value = value();
        depth--;
        return peek().equals("%")
                ? Node.of(Kind.SIGN, "*", take(), value, Node.of(Kind.NUMBER, "0.01", value.token()))
                : value;
    }

    private Node value() {
        Token token = take();
        return switch (token.kind()) {
            case NAME, TEXT -> new Node(token, List.of());
            case DATASET -> new Node(token, List.of(value()));
            case NUMBER -> number(token);
            case WORD -> call(token);
            case SIGN -> {
                if (!token.text().equals("(")) {
                    throw unexpected(token);
                }
                int around = openLists;
                openLists = 0;
                Node inner = joined("OR");
                openLists = around;
                close(token);
                yield inner;
            }
        };
    }

    /** A comma between digits is a decimal one wherever it can't separate values. */
    private Node number(Token whole) {
        if ((hasSemicolons || openLists == 0) && commas.isBetweenDigits(next)) {
            Token fraction = tokens.get(next + 1);
            String number = whole.text() + "." + fraction.text();
            next += 2;
            Node joined = new Node(new Token(Kind.NUMBER, number, whole.start(), fraction.end()), List.of());
            if (!hasSemicolons && number.matches("[1-9]\\d{0,2}\\.\\d{3}")) {
                throw joined.mistake(Message.of("formula.comma")
                        .with("whole", whole.text() + fraction.text())
                        .with("fraction", number));
            }
            return joined;
        }
        return new Node(whole, List.of());
    }

    private Node call(Token word) {
        String name = FunctionNames.standard(word.text());
        if (Set.of("SELECT", "FROM", "WITH", "CASE", "CAST").contains(name)) {
            throw new FormulaException(Message.of("formula.no-sql").with("word", name)).at(word);
        }
        if (peek().equals("(")) {
            return Node.of(Kind.WORD, name, word, list(word).toArray(Node[]::new));
        }
        if (!Set.of("TRUE", "FALSE", "NULL").contains(name)) {
            throw new FormulaException(Message.of("formula.bare-word").with("word", word.text())).at(word);
        }
        return Node.of(Kind.WORD, name, word);
    }

    private List<Node> list(Token function) {
        Token open = take();
        List<Node> items = new ArrayList<>();
        List<Integer> separators = new ArrayList<>();
        openLists++;
        if (!peek().equals(")")) {
            items.add(joined("OR"));
            while (takes(hasSemicolons ? ";" : ",")) {
                separators.add(next - 1);
                items.add(joined("OR"));
            }
        }
        openLists--;
        close(open);
        commas.decide(function, separators);
        return items;
    }

    private void close(Token open) {
        if (!takes(")")) {
            throw next < tokens.size() ? unexpected(take()) : unclosed(open);
        }
    }

    private static FormulaException unexpected(Token token) {
        return Set.of("[", "\"", "'", "«", "“").contains(spelling(token))
                ? unclosed(token)
                : new FormulaException(Message.of("formula.unexpected").with("text", token.text())).at(token);
    }

    private static FormulaException unclosed(Token open) {
        return new FormulaException(Message.of("formula.unclosed").with("sign", open.text())).at(open);
    }

    private static String spelling(Token token) {
        return switch (token.kind()) {
            case SIGN -> SPELLINGS.getOrDefault(token.text(), token.text());
            case WORD -> FunctionNames.standard(token.text());
            case DATASET, NAME, TEXT, NUMBER -> "";
        };
    }

    private String peek() {
        return next < tokens.size() ? spelling(tokens.get(next)) : "";
    }

    private boolean takes(String spelling) {
        boolean isNext = peek().equals(spelling);
        next += isNext ? 1 : 0;
        return isNext;
    }

    private Token take() {
        if (next == tokens.size()) {
            FormulaException early = new FormulaException(Message.of("formula.ends-early"));
            throw tokens.isEmpty() ? early : early.at(tokens.get(next - 1));
        }
        return tokens.get(next++);
    }
}
