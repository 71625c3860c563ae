package io.landfall.bot.page.server;

import io.javalin.http.ContentType;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.http.HttpStatus;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.apache.commons.io.output.ProxyOutputStream;

/**
 * Sends a file that arrives whole or fails visibly. Its beginning is held back, so that the caller can answer most failures
 * with a page. A later failure ends the connection before the last chunk, which clients report as a failed download. HTTP/1.0,
 * which nginx uses by default, has no chunks: there the file goes to the disk first, and is sent with its length.
 */
public final class Download {
    private static final int MAX_HELD_BYTES = 4 << 20;
    private static final int MAX_SPOOLED_MEGABYTES = 256;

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
            if (context.protocol().equals("HTTP/1.0")) {
                sendWithLength(source);
            } else {
                Body body = new Body();
                source.writeTo(body);
                body.release();
            }
            isWhole = true;
        } finally {
            if (isStarted && !isWhole) {
                new ClientConnection(context).abort();
            }
        }
    }

    private <E extends Exception> void sendWithLength(Source<E> source) throws IOException, E {
        try (FileChannel file = FileChannel.open(
                Files.createTempFile("download", ".part"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            OutputStream spool = new Spool(file);
            source.writeTo(spool);
            spool.flush();
            start();
            context.res().setContentLengthLong(file.size());
            // Javalin's own stream may compress, which changes the length.
            Channels.newInputStream(file.position(0)).transferTo(context.res().getOutputStream());
        }
    }

    private void start() {
        isStarted = true;
        context.contentType(contentType()).header("Content-Disposition", disposition);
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

    private final class Spool extends ProxyOutputStream {
        private long bytes;

        Spool(FileChannel file) {
            super(new BufferedOutputStream(Channels.newOutputStream(file)));
        }

        @Override
        protected void beforeWrite(int length) {
            bytes += length;
            if (bytes > (long) MAX_SPOOLED_MEGABYTES << 20) {
                throw new HttpResponseException(
                        HttpStatus.HTTP_VERSION_NOT_SUPPORTED.getCode(),
                        Pages.texts(context).get("transfer.old-http", MAX_SPOOLED_MEGABYTES));
            }
        }

        @Override
        public void close() throws IOException {
            flush();
        }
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
                release();
            }
            (isStarted ? context.outputStream() : held).write(bytes, from, length);
        }

        void release() throws IOException {
            if (!isStarted) {
                start();
                // Also after "Connection: close", where the end of the connection would pass for the end of the file.
                context.header("Transfer-Encoding", "chunked");
                held.writeTo(context.outputStream());
            }
        }
    }
}
