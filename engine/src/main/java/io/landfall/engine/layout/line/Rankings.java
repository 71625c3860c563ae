package io.landfall.engine.layout.line;

import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.sum.Sum;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds in its labels whether a table lists only its largest rows, and which row has the others. */
final class Rankings {
    private static final Pattern COUNT = Pattern.compile("(?<!\\d[.,]?)\\d{1,3}(?![.,]?\\d)");

    private Rankings() {}

    /** The lines that name some lists: their sums, and the headings above them. */
    static List<Line> labels(Body body, Collection<Sum> lists) {
        Stream<Line> headings = lists.stream()
                .map(sum -> Math.min(sum.line(), sum.first()) - 1)
                .filter(above -> above >= 0)
                .map(body.lines::get)
                .filter(line -> line.has(Sign.NO_VALUES));
        return Stream.concat(lists.stream().map(sum -> body.lines.get(sum.line())), headings)
                .toList();
    }

    /** Whether one of these labels, a title or the name of the first column speaks of a ranking. */
    static boolean isNamed(Body body, List<Line> labels) {
        Stream<Row> rows =
                Stream.concat(body.frame.titles().stream(), labels.stream().map(body::row));
        return Stream.concat(body.frame.names().stream().limit(1), rows.flatMap(Rankings::texts))
                .anyMatch(Rankings::namesARanking);
    }

    private static boolean namesARanking(String text) {
        boolean hasCount = COUNT.matcher(text).find() || Vocabulary.occursIn(Meaning.NUMERAL, text);
        return Vocabulary.occursIn(Meaning.RANKED, text)
                || (hasCount && Vocabulary.occursIn(Meaning.RANKED_WITH_COUNT, text));
    }

    static boolean namesTheRest(Row row) {
        return texts(row).anyMatch(text -> Vocabulary.starts(Meaning.REST, text));
    }

    static Stream<String> texts(Row row) {
        return IntStream.range(0, row.size())
                .filter(field -> CellKind.of(row, field) == CellKind.TEXT)
                .mapToObj(row::text);
    }
}
