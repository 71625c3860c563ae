package io.landfall.collect.handover;

import io.landfall.contract.message.Message;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A source can't be read, for a reason that people can act on. */
public final class ObstacleException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Message coded;

    public ObstacleException(Message reason) {
        this(reason, null);
    }

    public ObstacleException(Message reason, @Nullable Throwable cause) {
        super(reason.english(), cause);
        this.coded = reason;
    }

    /** The reason for any language. */
    public Message coded() {
        return coded;
    }
}
