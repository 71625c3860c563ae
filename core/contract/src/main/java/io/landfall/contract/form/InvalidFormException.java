package io.landfall.contract.form;

/** A report form can't be used. The message says why, with the file and line, and what to do. */
public final class InvalidFormException extends RuntimeException {

    public InvalidFormException(String message) {
        super(message);
    }

    public InvalidFormException(String message, Throwable cause) {
        super(message, cause);
    }
}
