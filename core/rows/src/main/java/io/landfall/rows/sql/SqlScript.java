package io.landfall.rows.sql;

import io.landfall.contract.message.Message;
import io.landfall.rows.sql.SqlAnswer.Mistake;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SQL that was cut into its statements. Cutting alone makes nothing safe: the engine's own parser must find exactly one
 * query in the {@link Statement#query()} of each.
 */
final class SqlScript {
    private static final String SPACE = "(?:\\s|--[^\\n]*+(?:\\n|$)|/\\*(?s:.*?)\\*/)";
    private static final Pattern CREATE = Pattern.compile(
            "CREATE" + SPACE + "++(?:OR" + SPACE + "++REPLACE" + SPACE + "++)?+(VIEW|MACRO|FUNCTION)" + SPACE
                    + "++(\"(?:[^\"]|\"\")++\"|[\\p{L}_][\\p{L}\\p{N}_]*+)" + SPACE + "*+(?:\\([^)]*+\\))?+" + SPACE
                    + "*+AS" + SPACE + "++(TABLE" + SPACE + "++)?+",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern SPACES = Pattern.compile(SPACE + "*+");
    private static final Pattern DOLLAR = Pattern.compile("\\$[\\p{L}_]*+\\$");

    private final String text;

    SqlScript(String text) {
        this.text = text;
    }

    /**
     * A view or a macro.
     *
     * @param isView whether it is a view
     * @param name as it is written
     * @param start place of the statement in the whole text
     * @param sql the whole statement
     * @param body place in the statement of what stands behind {@code AS}
     * @param isTerm whether that is a term and no query
     */
    record Statement(boolean isView, String name, int start, String sql, int body, boolean isTerm) {
        private static final String TERM = "SELECT (";

        /** A query that has the body in it. */
        String query() {
            return isTerm ? TERM + sql.substring(body) + "\n)" : sql.substring(body);
        }

        /** Place in the whole text of a place in the query. */
        int inText(int ofQuery) {
            return start + body + Math.max(0, ofQuery - (isTerm ? TERM.length() : 0));
        }
    }

    List<Statement> statements() throws SqlMistakeException {
        List<Statement> statements = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < text.length(); ) {
            if (text.charAt(at) == ';') {
                add(from, at, statements);
                from = at + 1;
            }
            at = next(at);
        }
        add(from, text.length(), statements);
        return statements;
    }

    /** The place behind a character, or behind the text, name or comment that it begins. */
    private int next(int at) {
        char first = text.charAt(at);
        if (first == '\'' || first == '"') {
            return behind(String.valueOf(first), at + 1);
        }
        if (text.startsWith("--", at)) {
            return behind("\n", at);
        }
        if (text.startsWith("/*", at)) {
            return behind("*/", at + 2);
        }
        Matcher dollar = DOLLAR.matcher(text).region(at, text.length());
        return first == '$' && dollar.lookingAt() ? behind(dollar.group(), dollar.end()) : at + 1;
    }

    private int behind(String end, int from) {
        int place = text.indexOf(end, from);
        return place < 0 ? text.length() : place + end.length();
    }

    private void add(int from, int to, List<Statement> statements) throws SqlMistakeException {
        Matcher spaces = SPACES.matcher(text).region(from, to);
        int start = spaces.lookingAt() ? spaces.end() : from;
        if (start >= to) {
            return;
        }
        Matcher create = CREATE.matcher(text).region(start, to);
        if (!create.lookingAt()) {
            throw new SqlMistakeException(mistake(start, Message.of("sql.statement")));
        }
        boolean isView = create.group(1).toUpperCase(Locale.ROOT).equals("VIEW");
        statements.add(new Statement(
                isView,
                create.group(2),
                start,
                text.substring(start, to),
                create.end() - start,
                !isView && create.group(3) == null));
    }

    Mistake mistake(int place, Message message) {
        String before = text.substring(0, Math.min(place, text.length()));
        int line = (int) before.chars().filter(character -> character == '\n').count() + 1;
        return new Mistake(Mistake.FILE, line, before.length() - before.lastIndexOf('\n'), message);
    }

    /** The place in a text that the engine means, which counts bytes. */
    static int place(String of, int bytes) {
        byte[] utf8 = of.getBytes(StandardCharsets.UTF_8);
        return new String(utf8, 0, Math.min(bytes, utf8.length), StandardCharsets.UTF_8).length();
    }
}
