package io.landfall.bot.page.server;

import io.javalin.http.Context;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;

/** The connection on which a request came. */
public final class ClientConnection {
    private static final long CHECK_MILLIS = 250;

    private final EndPoint endPoint;

    /** Of a request that is being handled. */
    public ClientConnection(Context context) {
        EndPoint outer = ServletContextRequest.getServletContextRequest(context.req())
                .getConnectionMetaData()
                .getConnection()
                .getEndPoint();
        this.endPoint = outer.getTransport() instanceof EndPoint belowTls ? belowTls : outer;
    }

    /**
     * Whether the client has left. Jetty does not read while it handles a request of HTTP/1.1, so it would not notice before
     * the next write. This takes no byte from the socket: one that is readable and has none is at its end. A client that sends
     * the closing alert of TLS is therefore not noticed.
     */
    public boolean isClosed() throws IOException {
        SocketChannel channel = (SocketChannel) endPoint.getTransport();
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_READ);
            return selector.selectNow() > 0 && channel.socket().getInputStream().available() == 0;
        } catch (ClosedChannelException | CancelledKeyException | SocketException e) {
            return true;
        }
    }

    /** Waits until a result is complete, and returns it; empty if the deadline has passed or the client has left. */
    <F extends Future<?>> Optional<F> await(Supplier<F> result, Clock clock, Instant deadline)
            throws IOException, InterruptedException {
        while (true) {
            F awaited = result.get();
            try {
                awaited.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
                return Optional.of(awaited);
            } catch (ExecutionException e) {
                return Optional.of(awaited); // the caller takes the failure from it
            } catch (TimeoutException e) {
                if (clock.instant().isAfter(deadline) || isClosed()) {
                    return Optional.empty();
                }
            }
        }
    }

    /** Closes it in the middle of a response. */
    void abort() {
        endPoint.close();
    }
}
