package io.landfall.contract.form;

/** A report form can't be used. The message says why, with the file and line, and what to do. */
public final class InvalidFormException extends RuntimeException {

    /** Takes the message for people. */
    public InvalidFormException(String message) {
        super(message);
    }

    /** Takes the message for people and the cause. */
    public InvalidFormException(String message, Throwable cause) {
        super(message, cause);
    }
}
