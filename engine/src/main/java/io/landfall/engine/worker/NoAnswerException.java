package io.landfall.engine.worker;

import io.landfall.contract.message.Message;

/** A request has no answer; the message is for the person who asked. */
public final class NoAnswerException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Message coded;

    public NoAnswerException(Message message) {
        super(message.english());
        this.coded = message;
    }

    /** The message for any language. */
    public Message coded() {
        return coded;
    }
}
