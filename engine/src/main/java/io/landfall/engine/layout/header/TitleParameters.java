package io.landfall.engine.layout.header;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.engine.layout.row.HeaderKey;
import io.landfall.engine.layout.row.Remarks;
import io.landfall.format.record.Row;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps what the lines above the header say as the file's parameters: {@code Station: 27612} is {@code title.Station}, and
 * any other line is {@code title.<number of the line>}.
 */
public final class TitleParameters {
    private static final int MAX_PARAMETERS = 100;
    private static final Pattern PAIR = Pattern.compile("(\\p{L}[^:=]{0,62}?) ?(?:(?<!\\d):|: |=) ?(?!//)(.+)");

    private TitleParameters() {}

    public static Map<String, String> of(List<Row> titles) {
        Map<String, String> parameters = new TreeMap<>();
        for (Row row : titles) {
            List<String> texts = row.texts();
            String line = HeaderKey.tidy(joined(row)).replaceFirst("^[#/ ]+", "");
            if (line.isEmpty()
                    || Delimiters.isDeclaration(row)
                    || Remarks.isSeparator(row)
                    || parameters.size() == MAX_PARAMETERS) {
                continue;
            }
            Matcher pair = PAIR.matcher(line);
            if (!pair.matches() && texts.size() == 2 && !row.cells().get(1).startsWith(" ")) {
                pair.reset(HeaderKey.tidy(texts.get(0) + "=" + texts.get(1)));
            }
            if (!pair.matches() || parameters.putIfAbsent("title." + pair.group(1), pair.group(2)) != null) {
                parameters.put("title." + row.line(), line);
            }
        }
        return parameters;
    }

    /** Adds those of a further table. The first table wins, unless the title dates the file: then no line may be hidden. */
    public static void add(Map<String, String> all, Map<String, String> further, DatasetContract contract) {
        boolean keepsAll = contract.series()
                .filter(series -> series.date() == SeriesRules.DateSource.TITLE)
                .isPresent();
        further.forEach((name, value) -> {
            String key = name;
            while (keepsAll
                    && all.size() < MAX_PARAMETERS
                    && !all.getOrDefault(key, value).equals(value)) {
                key += "'";
            }
            all.putIfAbsent(key, value);
        });
    }

    /** A delimiter with a space behind it is punctuation, as in {@code Rig 4; run 17}; it becomes a comma. */
    private static String joined(Row row) {
        StringBuilder line = new StringBuilder();
        for (int field = 0; field < row.size(); field++) {
            if (!row.isBlank(field)) {
                boolean isPunctuation = !row.isOfSheet()
                        && row.cells().get(field).startsWith(" ")
                        && !line.isEmpty()
                        && ":=,;#/".indexOf(line.charAt(line.length() - 1)) < 0
                        && ":=".indexOf(row.text(field).charAt(0)) < 0;
                line.append(isPunctuation ? ", " : " ").append(row.text(field));
            }
        }
        return line.toString().strip();
    }
}
