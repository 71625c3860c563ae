package io.landfall.chaos.oracle;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Looks at PostgreSQL or the ledger all the while, through every kill, for files that are there half or twice. */
public final class ConstantReader implements AutoCloseable {
    private static final long PAUSE_MILLIS = 100;

    /** Counting all rows without a rest would take a core from the system whose recovery is timed. */
    private static final int REST_OF_DATABASE = 4;

    private final Look look;
    private final int rest;
    private final Thread thread = new Thread(this::look, "constant reader");
    private final AtomicInteger looks = new AtomicInteger();
    private volatile List<String> torn = List.of();

    public ConstantReader(Look look) {
        this(look, 0);
    }

    /** Pauses for at least {@code rest} times as long as a look took. */
    private ConstantReader(Look look, int rest) {
        this.rest = rest;
        this.look = look;
        thread.setDaemon(true);
        thread.start();
    }

    /** Reads PostgreSQL with a query that lists what is wrong. */
    public ConstantReader(KeptConnection database, KeptConnection.Query torn) {
        this(() -> database.ask(torn), REST_OF_DATABASE);
    }

    /** Lists what is wrong at one moment. */
    public interface Look {
        List<String> torn() throws SQLException, IOException;
    }

    /** How often it saw the tables. */
    public int looks() {
        return looks.get();
    }

    /** What it saw first that must never be. */
    public List<String> torn() {
        return torn;
    }

    private void look() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                while (torn.isEmpty()) {
                    long began = System.nanoTime();
                    torn = look.torn();
                    looks.incrementAndGet();
                    TimeUnit.MILLISECONDS.sleep(
                            Math.max(PAUSE_MILLIS, rest * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began)));
                }
                return;
            } catch (SQLException | IOException e) {
                if (!pause()) { // the server is down, as it must be now and then
                    return;
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private static boolean pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
