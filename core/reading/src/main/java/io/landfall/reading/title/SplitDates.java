package io.landfall.reading.title;

import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.date.TitleDates;
import io.landfall.reading.title.Title.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Joins a period that a printed form spreads over cells, such as «за | январь | 20 | 27 | г.». A word such as "for" must lead to it. */
final class SplitDates {
    /** Enough for a range whose quotation marks have cells too. */
    private static final int MAX_PARTS = 20;

    /** The form has the first digits of the year, and the sender adds the others. */
    private static final Pattern SPLIT_YEAR = Pattern.compile("(?<![\\d.])(?:20 \\d\\d|20\\d \\d)(?= ?г|$)");

    private static final Pattern ENDS_WITH_YEAR = Pattern.compile("(?iu).*(?<!\\d)(?:19|20)\\d\\d(?: ?г\\p{L}*)?\\.?");

    private SplitDates() {}

    /** The cells of one line, with one cell for each such period. */
    static List<Cell> joined(List<Cell> line) {
        List<Cell> cells = new ArrayList<>(line);
        for (int lead = 0; lead + 1 < cells.size(); lead++) {
            List<String> words = words(cells.get(lead));
            int own = words.size();
            while (own > 0 && isPart(words.get(own - 1))) {
                own--;
            }
            if (own > 0 && Vocabulary.occursIn(Meaning.COVERED, words.get(own - 1))) {
                join(cells, own < words.size() ? lead : lead + 1, lead + 1);
            }
        }
        return cells;
    }

    /** Joins the longest run from {@code first} that ends with a year. The cells from {@code parts} on have no other words. */
    private static void join(List<Cell> cells, int first, int parts) {
        int end = parts;
        while (end < Math.min(cells.size(), parts + MAX_PARTS)
                && words(cells.get(end)).stream().allMatch(SplitDates::isPart)) {
            end++;
        }
        for (; end > first + 1; end--) {
            List<Cell> run = cells.subList(first, end);
            String text = SPLIT_YEAR
                    .matcher(run.stream().map(Cell::text).collect(Collectors.joining(" ")))
                    .replaceAll(year -> year.group().replace(" ", ""))
                    .replaceAll("(?<=\\d) (?=[»\"])", "");
            if (ENDS_WITH_YEAR.matcher(text).matches()
                    && TitleDates.areIn(text)
                    && run.stream()
                                    .filter(cell -> TitleDates.areIn(cell.text()))
                                    .count()
                            < 2) {
                Cell whole = new Cell(run.get(0).line(), run.get(0).field(), text);
                run.clear();
                run.add(whole);
                return;
            }
        }
    }

    private static List<String> words(Cell cell) {
        return Words.of(cell.text()).places().stream().map(MatchResult::group).toList();
    }

    private static boolean isPart(String word) {
        return word.matches("\\d{1,4}") || Vocabulary.month(word) > 0 || Vocabulary.is(Meaning.DATE_PART, word);
    }
}
