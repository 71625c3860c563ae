package io.landfall.format.source;

import io.landfall.contract.message.Message;
import java.io.IOException;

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

    /**
     * Creates the exception.
     *
     * @param reason error code, {@code [a-z][a-z0-9-]*}
     * @param explanation message for the file's sender: where, what is wrong, how to correct it
     */
    public UnreadableFileException(String reason, Message explanation) {
        super(explanation.english());
        this.coded = explanation;
        this.reason = reason;
    }

    /** The error code. */
    public String reason() {
        return reason;
    }

    /** The message for the file's sender. */
    public Message coded() {
        return coded;
    }

    /** The message in English. */
    public String explanation() {
        return String.valueOf(getMessage());
    }
}
