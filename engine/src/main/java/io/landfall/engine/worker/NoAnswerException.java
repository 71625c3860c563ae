package io.landfall.engine.worker;

import io.landfall.contract.message.Message;
import java.util.Set;

/** A request has no answer; the message is for the person who asked. */
public final class NoAnswerException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Message coded;

    public NoAnswerException(Message message) {
        super(message.english());
        this.coded = message;
    }

    /** Whether the cause may be outside of the request, such as a restart of HDFS. */
    public boolean isTemporary() {
        return Set.of("worker.busy", "worker.failed", "worker.ended", "worker.stalled")
                .contains(coded.code());
    }

    /** The message for any language. */
    public Message coded() {
        return coded;
    }
}
