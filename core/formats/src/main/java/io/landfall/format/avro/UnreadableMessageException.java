package io.landfall.format.avro;

/** A message is not what it should be; others are not concerned. */
public final class UnreadableMessageException extends Exception {
    private static final long serialVersionUID = 1;

    public UnreadableMessageException(String message) {
        super(message);
    }
}
