package io.landfall.format.source;

/**
 * Limits the expansion of compressed table formats. Values without bytes count too, because a few bytes can encode
 * billions of them.
 */
public final class ExpansionLimit {
    private static final int VALUE = 4;
    private static final int RECORD = 32;

    private final ContentLimits limits;
    private final long original;
    private long decoded;

    public ExpansionLimit(ContentLimits limits, long original) {
        this.limits = limits;
        this.original = original;
    }

    /** Counts a record, in addition to its values. */
    public void record() throws UnreadableFileException {
        value(RECORD);
    }

    /** Counts a value of {@code bytes} bytes. */
    public void value(long bytes) throws UnreadableFileException {
        decoded += VALUE + bytes;
        limits.check(decoded, original);
    }
}
