package io.landfall.rows.stored;

/** Stored rows are missing or can't be decoded. It is unchecked, since columns are read when they are first used. */
public final class DamagedPartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DamagedPartException(String path, Exception cause) {
        super(path + ": " + cause.toString().lines().findFirst().orElse(""), cause);
    }

    public DamagedPartException(String message) {
        super(message);
    }
}
