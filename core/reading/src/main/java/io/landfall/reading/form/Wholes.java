package io.landfall.reading.form;

import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds what the lines or columns of a form are parts of. "Of which" is a part of the last whole, and "of column 3" one of the column
 * with that number. The result has the place of each whole by the place of its part.
 */
final class Wholes {
    private static final Pattern OF_COLUMN = Pattern.compile("(?iU)\\b(?:из\\s+гр(?:афы)?|of\\s+column)\\.?\\s*(\\d+)");
    private static final Pattern OF_LINE = Pattern.compile("(?iU)\\b(?:из\\s+стр(?:оки)?|of\\s+line)\\.?\\s*(\\d+)");

    private Wholes() {}

    static Map<Integer, Integer> ofColumns(List<String> headers, List<String> numbers) {
        return find(headers, numbers, OF_COLUMN);
    }

    static Map<Integer, Integer> ofLines(List<String> lines) {
        List<String> codes = lines.stream()
                .map(line -> Stream.of(line.split(", ", -1))
                        .filter(part -> part.matches("\\d+"))
                        .findFirst()
                        .orElse(""))
                .toList();
        return find(lines, codes, OF_LINE);
    }

    private static Map<Integer, Integer> find(List<String> names, List<String> numbers, Pattern reference) {
        Map<Integer, Integer> wholes = new HashMap<>();
        int last = -1;
        for (int at = 0; at < names.size(); at++) {
            Optional<Integer> named = named(names.get(at), numbers.subList(0, Math.min(at, numbers.size())), reference);
            if (named.isPresent()) {
                wholes.put(at, named.get());
                last = at;
            } else if (!Vocabulary.starts(Meaning.PART, names.get(at))) {
                last = at;
            } else if (last >= 0) {
                wholes.put(at, last);
            }
        }
        return wholes;
    }

    private static Optional<Integer> named(String name, List<String> earlier, Pattern reference) {
        return reference
                .matcher(name)
                .results()
                .flatMap(found -> IntStream.range(0, earlier.size())
                        .filter(at -> digits(earlier.get(at)).equals(digits(found.group(1))))
                        .boxed())
                .findFirst();
    }

    /** 3 of «гр. 3» and of 03. */
    private static String digits(String number) {
        return number.replaceFirst("^\\D*0*(?=\\d)", "");
    }
}
