package io.landfall.drafting.worker;

import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.util.Objects;
import java.util.Set;

/** A request has no answer; the message is for the person who asked. */
public final class NoAnswerException extends RefusedException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_ERROR_LENGTH = 300;

    public NoAnswerException(Message message) {
        super(message);
    }

    /** The refusal that caused a failure, or any other failure in words. */
    public static NoAnswerException of(Throwable failure) {
        String error = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return failure.getCause() instanceof NoAnswerException refusal
                ? refusal
                : new NoAnswerException(
                        Message.of("worker.failed").with("error", UntrustedText.line(error, MAX_ERROR_LENGTH)));
    }

    /** Whether the cause may be outside of the request, such as a restart of HDFS. */
    public boolean isTemporary() {
        return Set.of("worker.busy", "worker.failed", "worker.ended", "worker.stalled")
                .contains(coded().code());
    }
}
