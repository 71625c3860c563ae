package io.landfall.report.template;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place for a value, such as {@code {{phases.name}}}, or for a chart, such as {@code {{chart.speed}}}.
 *
 * @param query name of the query, or {@code chart}
 * @param column name of its column, or of the chart
 * @param start index of its first character
 * @param end index after its last character
 */
public record Placeholder(String query, String column, int start, int end) {
    /** Begins the names of the results that marks in people's words become. */
    public static final String OF_MARKS = "_marks";

    private static final String CHART = "chart";
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{\\{\\s*([\\p{L}_][\\p{L}\\p{N}_]*)\\.([^{}]+?)\\s*}}");

    public boolean isChart() {
        return query.equals(CHART);
    }

    public static List<Placeholder> in(String text) {
        List<Placeholder> found = new ArrayList<>();
        Matcher matcher = PLACEHOLDER.matcher(text);
        while (matcher.find()) {
            found.add(new Placeholder(matcher.group(1), matcher.group(2), matcher.start(), matcher.end()));
        }
        return found;
    }
}
