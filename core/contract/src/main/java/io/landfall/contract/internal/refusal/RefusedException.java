package io.landfall.contract.internal.refusal;

import io.landfall.contract.message.Message;

/** What was asked for can't be done as it stands. The message is for the person who asked, and says what to do. */
public class RefusedException extends Exception {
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
