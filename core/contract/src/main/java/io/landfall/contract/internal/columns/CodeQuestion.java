package io.landfall.contract.internal.columns;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.summary.Summaries;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import java.util.List;

/** The question whether a column of numbers with leading zeros or words holds codes. Its answer holds for the whole dataset. */
public final class CodeQuestion {
    /** The column becomes text. */
    public static final String TEXT = "text";

    /** The zeros mean nothing, or the words are mistakes. */
    public static final String NUMBERS = "numbers";

    private static final String SCOPE = "zeros";
    private static final String SCOPE_OF_WORDS = "words";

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

    /** Whether a column may hold words: it has whole numbers that are no measurements, and that no rule or total depends on. */
    public static boolean mayHaveWords(DatasetContract contract, Column column) {
        Summaries summaries = contract.overview().summaries();
        return column.type() instanceof ColumnType.Int64
                && column.unit().isEmpty()
                && Recording.of(contract).isEmpty()
                && column.minimum().isEmpty()
                && column.maximum().isEmpty()
                && !contract.overview().sums().contains(column.name())
                && !summaries.first().contains(column.name())
                && !summaries.averaged().contains(column.name())
                && !summaries.last().contains(column.name())
                && !summaries.means().containsKey(column.name())
                && !summaries.means().containsValue(column.name());
    }

    /** With a word that stands among the numbers several times. */
    public static Question aboutWord(Column column, String word) {
        return new Question(
                Question.Kind.COLUMN,
                column.name(),
                SCOPE_OF_WORDS,
                Message.of("question.words").with("column", column.title()).with("word", word),
                List.of(
                        new Choice(TEXT, Message.of("question.words.text")),
                        new Choice(NUMBERS, Message.of("question.words.numbers")),
                        new Choice(Question.REFUSE, Message.of("question.refuse"))));
    }

    public static boolean hasId(String id) {
        return id.startsWith(Question.Kind.COLUMN.topic("") + ":")
                && (id.endsWith("@" + SCOPE) || id.endsWith("@" + SCOPE_OF_WORDS));
    }
}
