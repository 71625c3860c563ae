package io.landfall.format.source;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.source.SourceChannel.SourceException;
import java.io.EOFException;
import java.io.IOException;
import javax.xml.stream.XMLStreamException;

/** Distinguishes exceptions for damaged data from failures of the file system. */
public final class DecoderFailures {
    private static final int MAX_CAUSES = 20;
    private static final int MAX_DETAIL = 200;

    private DecoderFailures() {}

    /**
     * Converts an exception that a decoder threw.
     *
     * @param what name of the content, such as {@code the gzip file}
     * @param advice what the sender should do
     * @return the file system's own exception if it failed, else an {@link UnreadableFileException}
     */
    public static IOException classify(Throwable failure, Message what, Message advice) {
        Throwable each = failure;
        for (int i = 0; each != null && i < MAX_CAUSES; i++) {
            if (each instanceof SourceException source) {
                return source.failure();
            }
            if (each instanceof UnreadableFileException known) {
                return known;
            }
            each = each instanceof XMLStreamException xml && xml.getNestedException() != null
                    ? xml.getNestedException()
                    : each.getCause();
        }
        boolean cut = failure instanceof EOFException || failure.getCause() instanceof EOFException;
        UnreadableFileException unreadable = cut
                ? new UnreadableFileException(
                        "truncated", Message.of("format.cut").with("what", what).with("advice", advice))
                : new UnreadableFileException(
                        "corrupt",
                        Message.of("format.damaged")
                                .with("what", what)
                                .with("detail", detail(failure))
                                .with("advice", advice));
        unreadable.initCause(failure);
        return unreadable;
    }

    private static String detail(Throwable failure) {
        String message = failure.getMessage();
        if (message == null || message.isBlank()) {
            return "";
        }
        String line = UntrustedText.line(message, MAX_DETAIL);
        return " (" + line + ")";
    }
}
