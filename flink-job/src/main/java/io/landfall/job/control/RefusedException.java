package io.landfall.job.control;

import io.landfall.contract.message.Message;

/** A command that can't be carried out as it stands; the message says what to do. */
final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Message coded;

    RefusedException(Message message) {
        super(message.english());
        this.coded = message;
    }

    /** The message for any language. */
    Message coded() {
        return coded;
    }
}
