package io.landfall.format.value;

import io.landfall.contract.dataset.SignRule;
import io.landfall.contract.internal.words.WordLists;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The words that give the amount beside them its sign, such as {@code Debit} and {@code Credit}. */
public final class SideWords {

    /** The pairs that mean nothing else. */
    public static final List<Pair> CLEAR = pairs("directions");

    /** Also letters and signs. */
    public static final List<Pair> ALL =
            Stream.concat(CLEAR.stream(), pairs("short-directions").stream()).toList();

    private static final Map<String, Integer> SIGNS = signs();

    private SideWords() {}

    /** The word for money that goes, and that for money that comes. */
    public record Pair(String negative, String positive) {}

    private static List<Pair> pairs(String list) {
        return WordLists.list(list).stream()
                .filter(entry -> !entry.isEmpty())
                .map(entry -> entry.split(" ", -1))
                .map(words -> new Pair(words[0], words[1]))
                .toList();
    }

    private static Map<String, Integer> signs() {
        Map<String, Integer> signs = new HashMap<>();
        for (Pair pair : ALL) {
            signs.put(pair.negative, -1);
            signs.put(pair.positive, 1);
        }
        return signs;
    }

    /** -1 or 1 for one of these words, and 0 for any other text. */
    public static int signOf(String text) {
        return SIGNS.getOrDefault(SignRule.normalised(text), 0);
    }

    /** Whether some cells of a column have such words, and no others. */
    public static boolean fill(Stream<String> cells) {
        return cells.filter(cell -> !cell.isEmpty())
                .map(cell -> signOf(cell) != 0)
                .reduce(Boolean::logicalAnd)
                .orElse(false);
    }
}
