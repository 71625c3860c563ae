package io.landfall.deployer;

import io.landfall.contract.message.Message;

/** What was asked for can not be: a file is no release, a name means none, a number is out of range. */
public final class InvalidRequestException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Message coded;

    InvalidRequestException(Message message) {
        super(message.english());
        this.coded = message;
    }

    /** The message for any language. */
    public Message coded() {
        return coded;
    }
}
