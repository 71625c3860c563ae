package io.landfall.contract.internal.columns;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import java.util.List;

/** The question whether a column of numbers with leading zeros holds codes. Its answer holds for the whole dataset. */
public final class CodeQuestion {
    /** The column becomes text. */
    public static final String TEXT = "text";

    /** The zeros mean nothing. */
    public static final String NUMBERS = "numbers";

    private static final String SCOPE = "zeros";

    private CodeQuestion() {}

    /** With a value that has such zeros. */
    public static Question about(Column column, String example) {
        String number = example.replaceFirst("^0+(?=\\d)", "");
        return new Question(
                Question.Kind.COLUMN,
                column.name(),
                SCOPE,
                Message.of("question.zeros").with("column", column.title()).with("example", example),
                List.of(
                        new Choice(
                                TEXT,
                                Message.of("question.zeros.text")
                                        .with("example", example)
                                        .with("number", number)),
                        new Choice(
                                NUMBERS,
                                Message.of("question.zeros.numbers")
                                        .with("example", example)
                                        .with("number", number)),
                        new Choice(Question.REFUSE, Message.of("question.refuse"))));
    }

    /** Whether an id is that of such a question. */
    public static boolean hasId(String id) {
        return id.startsWith(Question.Kind.COLUMN.topic("") + ":") && id.endsWith("@" + SCOPE);
    }
}
