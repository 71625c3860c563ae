package io.landfall.format.source;

import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.util.Optional;

/**
 * The content of a file is damaged or contradicts its contract, so that the file can't be processed. Any other
 * {@link IOException} means that the inbox or HDFS failed, and reading can be retried.
 */
public final class UnreadableFileException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Reason for a file whose raw copy differs from what landing has read. */
    public static final String ALTERED = "raw-copy-altered";

    private final String reason;
    private final Message coded;
    private final transient Optional<Question> question;

    /**
     * Creates the exception.
     *
     * @param reason error code, {@code [a-z][a-z0-9-]*}
     * @param explanation message for the file's sender: where, what is wrong, how to correct it
     */
    public UnreadableFileException(String reason, Message explanation) {
        this(reason, explanation, Optional.empty());
    }

    /** The file can be read as soon as someone answers. */
    public UnreadableFileException(Question question) {
        this(Question.REASON, question.text(), Optional.of(question));
    }

    private UnreadableFileException(String reason, Message explanation, Optional<Question> question) {
        super(explanation.english());
        this.question = question;
        this.coded = explanation;
        this.reason = reason;
    }

    /** What the file waits for, unless it is refused. */
    public Optional<Question> question() {
        return question;
    }

    /** As the ledger records it. */
    public Failure failure(String stage) {
        return new Failure(stage, reason, explanation(), coded, question);
    }

    /** The error code. */
    public String reason() {
        return reason;
    }

    public Message coded() {
        return coded;
    }

    /** The message in English. */
    public String explanation() {
        return String.valueOf(getMessage());
    }
}
