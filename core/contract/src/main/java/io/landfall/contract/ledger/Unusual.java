package io.landfall.contract.ledger;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.util.List;

/**
 * Why a file looks unusual beside its neighbours in its dataset. The reasons are the notes of its ledger entry whose codes
 * begin with {@code unusual.}. A generation that has the answer {@link #FINE} has none.
 */
public final class Unusual {
    /** The answer that a file is right as it is. */
    public static final String FINE = "fine";

    /** Begins the codes of the reasons. */
    static final String AREA = "unusual.";

    private Unusual() {}

    public static boolean isReason(Message note) {
        return note.code().startsWith(AREA);
    }

    /** The reasons of an entry; none if its file looks usual, or waits for something else. */
    public static List<Message> of(LedgerEntry entry) {
        boolean asksOther = entry.question()
                .filter(asked -> asked.kind() != Question.Kind.UNUSUAL)
                .isPresent();
        return asksOther
                ? List.of()
                : entry.codedNotes().stream().filter(Unusual::isReason).toList();
    }

    /** What a file waits with if its contract holds such files. The files of one lasting change wait with the question of the first. */
    public static Question question(FileRef file, List<Message> reasons) {
        return new Question(
                Question.Kind.UNUSUAL,
                "",
                file.fileId(),
                Message.of("comparison.question").with("reasons", Message.all(reasons)),
                List.of(
                        new Question.Choice(FINE, Message.of("comparison.fine")),
                        new Question.Choice(Question.REFUSE, Message.of("question.refuse"))));
    }

    /** The id under which a file's answer is kept, whether it was held or not. */
    public static String questionId(FileRef file) {
        return question(file, List.of()).id();
    }

    /** What someone answered for an entry's file; empty text if nothing. */
    public static String answer(LedgerEntry entry) {
        return entry.answers().isEmpty() ? "" : entry.answers().getOrDefault(questionId(entry.file()), "");
    }
}
