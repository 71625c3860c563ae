package io.landfall.contract.answer;

import io.landfall.contract.reading.Question;
import io.landfall.contract.text.UntrustedText;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The first rows of an answer as aligned text, for a terminal or a chat. */
public final class Preview {
    private static final int MAX_CELL_LENGTH = 26;
    private static final int MAX_ROWS = 3;

    private Preview() {}

    /** The header and the rows; none if the choice has no rows. Columns in which the choices differ are the last to be left out. */
    public static List<String> lines(Question question, Question.Choice choice, int maxColumns) {
        if (choice.rows().isEmpty()) {
            return List.of();
        }
        List<List<String>> columns = IntStream.range(0, choice.columns().size())
                .boxed()
                .sorted(Comparator.comparing(column -> isSameForAll(question, column)))
                .limit(maxColumns)
                .sorted()
                .map(column -> padded(cells(choice, column)))
                .toList();
        return IntStream.rangeClosed(0, Math.min(MAX_ROWS, choice.rows().size()))
                .mapToObj(row -> columns.stream()
                        .map(cells -> cells.get(row))
                        .collect(Collectors.joining("  "))
                        .stripTrailing())
                .toList();
    }

    private static boolean isSameForAll(Question question, int column) {
        return question.choices().stream()
                        .filter(choice -> !choice.rows().isEmpty())
                        .map(choice -> cells(choice, column))
                        .distinct()
                        .count()
                == 1;
    }

    private static List<String> cells(Question.Choice choice, int column) {
        return Stream.concat(Stream.of(choice.columns()), choice.rows().stream().limit(MAX_ROWS))
                .map(row -> column < row.size() ? UntrustedText.line(row.get(column), MAX_CELL_LENGTH) : "")
                .toList();
    }

    private static List<String> padded(List<String> cells) {
        int width = cells.stream().mapToInt(String::length).max().orElse(0);
        return cells.stream()
                .map(cell -> cell + " ".repeat(width - cell.length()))
                .toList();
    }
}
