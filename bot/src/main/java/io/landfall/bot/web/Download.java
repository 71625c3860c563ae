package io.landfall.bot.web;

import io.javalin.http.ContentType;
import io.javalin.http.Context;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Sends a file that arrives whole or fails visibly. Its beginning is held back, so that the caller can answer most failures
 * with a page. A later failure ends the connection before the last chunk, which clients report as a failed download. There is
 * no temporary file, since the bot's container has no disk.
 */
public final class Download {
    private static final int MAX_HELD_BYTES = 4 << 20;

    private final Context context;
    private final String kind;
    private final String disposition;
    private boolean isStarted;

    /** Writes a file. */
    @FunctionalInterface
    public interface Source<E extends Exception> {
        /** Writes all of it, or throws; closing the stream has no effect. */
        void writeTo(OutputStream out) throws IOException, E;
    }

    /**
     * Sends nothing yet.
     *
     * @param kind the file's extension
     * @param disposition the header {@code Content-Disposition}
     */
    public Download(Context context, String kind, String disposition) {
        this.context = context;
        this.kind = kind;
        this.disposition = disposition;
    }

    /** A file to save, with a name of our own. */
    public static Download attachment(Context context, String stem, String kind) {
        return new Download(context, kind, "attachment; filename=\"" + stem + "." + kind + "\"");
    }

    /** Answers the request with the file. */
    public <E extends Exception> void send(Source<E> source) throws IOException, E {
        boolean isWhole = false;
        try {
            Body body = new Body();
            source.writeTo(body);
            body.release();
            isWhole = true;
        } finally {
            if (isStarted && !isWhole) {
                new ClientConnection(context).abort();
            }
        }
    }

    /** Whether it is too late for another answer. */
    public boolean isStarted() {
        return isStarted;
    }

    private String contentType() {
        ContentType known = ContentType.contentTypeByExtension(kind);
        return switch (kind) {
            case "csv" -> "text/csv; charset=utf-8";
            case "xlsx" -> "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
            default -> known == null ? ContentType.OCTET_STREAM : known.getMimeType();
        };
    }

    private final class Body extends OutputStream {
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            if (!isStarted && length > MAX_HELD_BYTES - held.size()) {
                if (context.protocol().equals("HTTP/1.1")) {
                    // Also after "Connection: close", where the end of the connection would pass for the end of the
                    // file.
                    context.header("Transfer-Encoding", "chunked");
                }
                release();
            }
            (isStarted ? context.outputStream() : held).write(bytes, from, length);
        }

        void release() throws IOException {
            if (!isStarted) {
                isStarted = true;
                context.contentType(contentType()).header("Content-Disposition", disposition);
                held.writeTo(context.outputStream());
            }
        }
    }
}
