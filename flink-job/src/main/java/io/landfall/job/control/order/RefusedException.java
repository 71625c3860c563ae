package io.landfall.job.control.order;

import io.landfall.contract.message.Message;

/** A command that can't be carried out as it stands; the message says what to do. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Message coded;

    public RefusedException(Message message) {
        super(message.english());
        this.coded = message;
    }

    /** The message for any language. */
    public Message coded() {
        return coded;
    }
}
