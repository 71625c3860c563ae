package io.landfall.contract.answer;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.reading.Question;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Resolves what a person, a command or a stored answer gives into a choice, for files and drafts alike. Empty means that it names none. */
public final class Choices {
    private static final int MAX_ARGUMENT_LENGTH = 500;
    private static final int MAX_CHOICES = 4;
    private static final int MAX_NAME_LENGTH = 400;
    private static final int MAX_ROWS = 5;
    private static final int MAX_COLUMNS = 20;
    private static final int MAX_CELL_LENGTH = 100;

    private Choices() {}

    /** The value of a choice as it fits into a command. */
    public static String argument(Question.Choice choice) {
        return beginning(choice.value(), MAX_ARGUMENT_LENGTH).strip();
    }

    /** The command that gives an answer to all files that wait with its question. */
    public static Request request(String dataset, Question question, Question.Choice choice) {
        return Verb.ANSWER
                .with(Argument.DATASET, dataset)
                .with(Argument.QUESTION, question.id())
                .with(Argument.CHOICE, argument(choice));
    }

    /** The choice that a command means. */
    public static Optional<Question.Choice> find(Question question, String argument) {
        return question.choices().stream()
                .filter(choice -> argument(choice).equals(argument))
                .findFirst();
    }

    /** The choice that a stored answer means. */
    public static Optional<Question.Choice> withValue(Question question, String value) {
        return question.choices().stream()
                .filter(choice -> choice.value().equals(value))
                .findFirst();
    }

    /** The place, from 0, of the choice that a list shows with this number, from 1. */
    public static Optional<Integer> place(String number, List<?> choices) {
        return IntStream.range(0, choices.size())
                .filter(place -> number.equals(String.valueOf(place + 1)))
                .boxed()
                .findFirst();
    }

    /** The choice that a list shows with this number. */
    public static Optional<Question.Choice> numbered(Question question, String number) {
        return place(number, question.choices()).map(question.choices()::get);
    }

    /** What a line at a prompt means: a number, the first letters of exactly one label, or the recommended choice if it is empty. */
    public static Optional<Question.Choice> typed(Question question, String line) {
        if (line.isEmpty()) {
            return question.recommended();
        }
        if (!Character.isLetter(line.charAt(0))) {
            return numbered(question, line);
        }
        List<Question.Choice> fitting = question.choices().stream()
                .filter(choice -> choice.label().english().regionMatches(true, 0, line, 0, line.length()))
                .toList();
        return fitting.size() == 1 ? Optional.of(fitting.get(0)) : Optional.empty();
    }

    /** Whether a choice can hold for later files. No file is refused before someone has seen it. */
    public static boolean canLast(Question question, Question.Choice choice) {
        boolean isDoubt = question.kind() == Question.Kind.REPLACES
                && Doubt.versionOf(question.id()).isPresent();
        return (isDoubt || question.canLast()) && !choice.value().equals(Question.REFUSE);
    }

    /** The question as it fits into an event. */
    public static Question shortened(Question question) {
        // A choice that alone has rows may use the room of all.
        long withRows = question.choices().stream()
                .filter(choice -> !choice.rows().isEmpty())
                .count();
        List<Question.Choice> choices = question.choices().stream()
                .limit(MAX_CHOICES)
                .map(choice -> new Question.Choice(
                        argument(choice),
                        choice.label().shortened(),
                        cells(choice.columns()),
                        choice.rows().stream()
                                .limit(withRows == 1 ? MAX_ROWS * MAX_CHOICES : MAX_ROWS)
                                .map(Choices::cells)
                                .toList()))
                .toList();
        return new Question(
                question.kind(),
                beginning(question.subject(), MAX_NAME_LENGTH),
                beginning(question.scope(), MAX_NAME_LENGTH),
                question.text().shortened(),
                choices,
                question.recommendation());
    }

    private static List<String> cells(List<String> row) {
        return row.stream()
                .limit(MAX_COLUMNS)
                .map(cell -> beginning(cell, MAX_CELL_LENGTH).equals(cell)
                        ? cell
                        : beginning(cell, MAX_CELL_LENGTH - 1) + "…")
                .toList();
    }

    private static String beginning(String text, int length) {
        return text.substring(0, text.offsetByCodePoints(0, Math.min(length, text.codePointCount(0, text.length()))));
    }
}
