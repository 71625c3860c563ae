package io.landfall.cli.context;

/** An argument is wrong. The message says which one, and what would be right. */
public final class WrongInputException extends Exception {
    private static final long serialVersionUID = 1L;

    public WrongInputException(String message) {
        super(message);
    }
}
