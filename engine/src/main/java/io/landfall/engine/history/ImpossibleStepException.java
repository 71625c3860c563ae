package io.landfall.engine.history;

import io.landfall.contract.message.Message;

/** A step can't be taken in this state. Nothing has changed. */
public final class ImpossibleStepException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Message coded;

    ImpossibleStepException(Message message) {
        super(message.english());
        this.coded = message;
    }

    /** The reason for any language. */
    public Message coded() {
        return coded;
    }
}
