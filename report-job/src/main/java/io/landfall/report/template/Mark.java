package io.landfall.report.template;

import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.query.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mark in a text of a template: {@code {{#phases}}} begins what is repeated for each row of a query, {@code {{?phases}}} what is there only if the query has rows, {@code {{^phases}}} what is there only if it has none, and {@code {{/phases}}} ends it. The column of a table with {@code {{|phases}}} is there only if the query has rows.
 * @param sign its third character
 * @param query name of the query
 * @param start index of its first character in the text
 * @param end index after its last character
 */
public record Mark(char sign, String query, int start, int end) {
    private static final Pattern MARK = Pattern.compile("\\{\\{\\s*([#?^/|])\\s*([\\p{L}\\p{N}_]+)\\s*}}");

    boolean ends() {
        return sign == '/';
    }

    /** Whether it begins what is repeated. */
    public boolean repeats() {
        return sign == '#';
    }

    /** Whether what it marks is shown. */
    public boolean holdsIn(Scope scope) {
        return scope.rows(query).isEmpty() == (sign == '^');
    }

    String text() {
        return "{{" + sign + query + "}}";
    }

    /** The marks that begin and end sections. */
    public static List<Mark> in(String text) {
        return all(text).filter(mark -> mark.sign != '|').toList();
    }

    /** The mark of a column. */
    public static Optional<Mark> ofColumn(String text) {
        return all(text).filter(mark -> mark.sign == '|').findFirst();
    }

    private static Stream<Mark> all(String text) {
        return MARK.matcher(text)
                .results()
                .map(found -> new Mark(found.group(1).charAt(0), found.group(2), found.start(), found.end()));
    }

    /** The places whose marks have no counterpart among them. */
    public static <T> List<T> unbalanced(List<T> places, Function<T, Mark> markOf) {
        List<T> open = new ArrayList<>();
        for (T place : places) {
            Mark mark = markOf.apply(place);
            Mark last = open.isEmpty() ? mark : markOf.apply(open.get(open.size() - 1));
            if (mark.ends() && !last.ends() && last.query.equals(mark.query)) {
                open.remove(open.size() - 1);
            } else {
                open.add(place);
            }
        }
        return open;
    }

    /**
     * The index of the mark that ends the section which the first one begins.
     * @throws ReportRefusedException if there is none
     */
    public static int endOfFirst(List<Mark> marks) {
        Mark opening = marks.get(0);
        if (opening.ends()) {
            throw new ReportRefusedException(Message.of("report.no-beginning")
                    .with("mark", opening.text())
                    .with("query", opening.query));
        }
        int depth = 0;
        for (int i = 0; i < marks.size(); i++) {
            if (marks.get(i).query.equals(opening.query)) {
                depth += marks.get(i).ends() ? -1 : 1;
                if (depth == 0) {
                    return i;
                }
            }
        }
        throw new ReportRefusedException(
                Message.of("report.no-end").with("mark", opening.text()).with("query", opening.query));
    }
}
