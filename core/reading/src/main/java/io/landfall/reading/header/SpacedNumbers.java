package io.landfall.reading.header;

import java.util.List;
import java.util.regex.Pattern;

/** Recognises a text that ends in lines of only numbers and spaces. There a single space separates, whatever stands above them. */
final class SpacedNumbers {
    private static final int LINES = 10;
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d++(\\.\\d*+)?([eE][-+]?\\d++)?|NaN");
    private static final Pattern THOUSANDS = Pattern.compile("(?:^| )[-+]?\\d{1,3} \\d{3}(?!\\d)");

    private SpacedNumbers() {}

    /** How many numbers each of the last lines has; 0 if they differ, or have anything else. */
    static int count(List<String> lines) {
        List<Integer> counts = lines.stream()
                .skip(Math.max(0, lines.size() - LINES))
                .map(SpacedNumbers::inLine)
                .distinct()
                .toList();
        return lines.size() >= LINES && counts.size() == 1 ? counts.get(0) : 0;
    }

    /** Whole numbers alone may be the parts of a code. */
    private static int inLine(String line) {
        List<String> words = List.of(line.strip().split(" +", -1));
        return words.stream().allMatch(NUMBER.asMatchPredicate())
                        && words.stream().filter(word -> word.contains(".")).count() > 1
                        && !THOUSANDS.matcher(line).find()
                ? words.size()
                : 0;
    }
}
