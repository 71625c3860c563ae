package io.landfall.contract.answer;

import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.util.List;
import java.util.Optional;

/** The question whether a file replaces another, and the messages by which pages and chats know what came of it. */
public final class Replacing {
    /** The answer that the file counts in place of the other. */
    public static final String REPLACE = "replace";

    /** The answer that both count. */
    public static final String ADD = "add";

    private static final String PREFIX = Question.Kind.REPLACES.topic("") + "@";

    private Replacing() {}

    /** A content of a file. An answer is about that, since the file may be overwritten while the question is open. */
    public record Content(String fileId, String sha256) {
        public static Content of(LedgerEntry entry) {
            return new Content(entry.file().fileId(), entry.sha256());
        }
    }

    /** It names both files, so that no two files wait with the same question. */
    public static String scope(String fileId, Content other) {
        return fileId + "-" + other.fileId() + "-" + other.sha256();
    }

    public static String question(String fileId, Content other) {
        return PREFIX + scope(fileId, other);
    }

    /** The other file of a question; empty if the id is of another kind of question. */
    public static Optional<Content> other(String question) {
        String[] parts = question.split("-", -1);
        return question.startsWith(PREFIX) && parts.length == 3
                ? Optional.of(new Content(parts[1], parts[2]))
                : Optional.empty();
    }

    /** The sentences about the difference in the text of a question; none if it is another question, or was shortened. */
    public static List<Message> difference(Message question) {
        return question.code().equals("replace.question") && question.values().get("difference") instanceof List<?> all
                ? all.stream()
                        .filter(Message.class::isInstance)
                        .map(Message.class::cast)
                        .toList()
                : List.of();
    }

    /** The name of the file that replaced one, by the reason for which that one no longer counts. */
    public static Optional<String> successor(Message reason) {
        return named(reason, "replace.replaced");
    }

    /** The name of the file that a note warns of: both count, and share most of their rows. */
    public static Optional<String> resembled(Message note) {
        return named(note, "unusual.repeats");
    }

    private static Optional<String> named(Message message, String code) {
        return message.code().equals(code)
                ? Optional.ofNullable(message.values().get("file")).map(Object::toString)
                : Optional.empty();
    }
}
