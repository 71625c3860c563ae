package io.landfall.job.event;

import io.landfall.contract.message.Message;

/** The note in {@code file.validated} of a file that is larger than its contract expects. */
public final class OversizedNote {

    private static final long MEGABYTE = 1L << 20;

    private OversizedNote() {}

    /** The note for two sizes in bytes. The file's is rounded up, so that they never look equal. */
    public static Message of(long bytes, long expected) {
        return Message.of("note.oversized")
                .with("megabytes", (bytes + MEGABYTE - 1) / MEGABYTE)
                .with("expected", expected / MEGABYTE);
    }

    static boolean matches(Message note) {
        return note.code().equals("note.oversized");
    }
}
