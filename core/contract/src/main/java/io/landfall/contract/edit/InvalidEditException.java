package io.landfall.contract.edit;

import io.landfall.contract.message.Message;

/** A change that a contract can't have; for the person who asked for it. */
public final class InvalidEditException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Message coded;

    public InvalidEditException(Message message) {
        super(message.english());
        this.coded = message;
    }

    /** The message for any language. */
    public Message coded() {
        return coded;
    }
}
