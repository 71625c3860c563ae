package io.landfall.reading.header;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.format.record.Row;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.Remarks;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps what the lines above the header say as the file's parameters: {@code Station: 27612} is {@code title.Station}, and
 * any other line is {@code title.<number of the line>}. A list such as {@code rig="B 4", load=2 kN} gives one for each item.
 * Three cells with a name, a unit and a number also give one by that name.
 */
public final class TitleParameters {
    private static final int MAX_PARAMETERS = 100;
    private static final int MAX_LIST_LENGTH = 4_000;
    private static final Pattern PAIR = Pattern.compile("(\\p{L}[^:=]{0,62}?) ?(?:(?<![\\d|]):|: |=) ?(?!//)(.+)");
    private static final Pattern ITEM = Pattern.compile(
            "\\G(\\p{L}[^:=,;\"]{0,62}?) ?= ?(?:\"([^\"]*+)\"(?:[,; ]++|$)|([^=;\"]+?)(?:[,;] ?(?=\\p{L}[^,;=]*+=)|[,;]?$))");
    private static final Pattern HEADING = Pattern.compile("([^:=\"]+)[,;] ?");

    private TitleParameters() {}

    public static Map<String, String> of(List<Row> titles) {
        Map<String, String> parameters = new TreeMap<>();
        for (Row row : titles) {
            List<String> texts = row.texts();
            String line = uncommented(HeaderKey.tidy(joined(row)));
            if (line.isEmpty()
                    || Delimiters.isDeclaration(row)
                    || Remarks.isSeparator(row)
                    || parameters.size() == MAX_PARAMETERS) {
                continue;
            }
            Map<String, String> items = items(row);
            if (!items.isEmpty()
                    && parameters.size() + items.size() <= MAX_PARAMETERS
                    && Collections.disjoint(parameters.keySet(), items.keySet())) {
                parameters.putAll(items);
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
        TitleQuantities.in(titles).forEach((name, value) -> {
            if (parameters.size() < MAX_PARAMETERS) {
                parameters.putIfAbsent("title." + name, value);
            }
        });
        return parameters;
    }

    /** Empty unless the whole line is a list of several items, which may follow a heading. */
    private static Map<String, String> items(Row row) {
        // Without a space behind it, the delimiter is missing in the line.
        boolean isSplit = row.texts().stream().skip(1).allMatch(text -> text.indexOf('=') > 0);
        String list = uncommented(isSplit ? String.join(", ", row.texts()) : joined(row));
        if (list.length() > MAX_LIST_LENGTH) {
            return Map.of();
        }
        Map<String, String> items = new TreeMap<>();
        Matcher heading = HEADING.matcher(list);
        int end = heading.lookingAt() ? heading.end() : 0;
        Matcher item = ITEM.matcher(list).region(end, list.length());
        while (item.find()) {
            String value = Objects.requireNonNullElse(item.group(2), item.group(3));
            if (items.put("title." + HeaderKey.tidy(item.group(1)), HeaderKey.tidy(value)) != null) {
                return Map.of();
            }
            end = item.end();
        }
        if (end < list.length() || items.size() < 2) {
            return Map.of();
        }
        if (heading.lookingAt()) {
            items.put("title." + row.line(), HeaderKey.tidy(heading.group(1)));
        }
        items.values().removeIf(String::isEmpty);
        return Collections.unmodifiableMap(items);
    }

    private static String uncommented(String line) {
        return line.replaceFirst("^[#/ ]+", "");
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
