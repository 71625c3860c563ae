package io.landfall.report.service;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Classifies exceptions that were thrown during a report, and describes them for people. */
final class ReportFailure {
    private static final Pattern MEMORY =
            Pattern.compile("OutOfMemory|Java heap space|ExecutorLostFailure|ExitCode 52");
    private static final int MOST_CHARACTERS = 300;

    private ReportFailure() {}

    /** The error for which the process must end: memory is short, the virtual machine is broken, or a library could not be loaded. */
    static Optional<Error> fatal(@Nullable Throwable thrown) {
        if (thrown instanceof VirtualMachineError error && !(thrown instanceof StackOverflowError)) {
            return Optional.of(error);
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof LinkageError error) {
                return Optional.of(error);
            }
        }
        return Optional.empty();
    }

    /** The reason, in one line for people. */
    static Message reason(Throwable thrown) {
        String message = Objects.requireNonNullElse(thrown.getMessage(), "").strip();
        String line = message.lines().findFirst().orElse("");
        String reason = thrown.getClass().equals(IOException.class)
                ? line
                : thrown.getClass().getSimpleName() + (line.isEmpty() ? "" : ": " + line);
        String excerpt = UntrustedText.line(reason, MOST_CHARACTERS);
        return isOutOfMemory(thrown)
                ? Message.of("report.out-of-memory").with("error", excerpt)
                : Message.text(excerpt);
    }

    private static boolean isOutOfMemory(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (MEMORY.matcher(cause.toString()).find()) {
                return true;
            }
        }
        return false;
    }
}
