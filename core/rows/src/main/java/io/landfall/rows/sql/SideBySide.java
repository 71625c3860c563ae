package io.landfall.rows.sql;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Work with the engine that is done for several things, some of them at the same time. */
final class SideBySide {
    /** Deeply nested terms need a deep stack. */
    static final long STACK = 64L << 20;

    /** So many things at the same time; a part of the memory is for each. */
    static final int AT_ONCE = 2;

    private SideBySide() {}

    /** What is done for a thing. */
    interface Work<I, O> {
        O apply(I thing) throws SQLException, IOException, SqlMistakeException;
    }

    /** Takes what came of a thing. */
    interface Taker<O> {
        void take(O result) throws SQLException, IOException, SqlMistakeException;
    }

    /** Does work for each thing. The results are taken in the order of the things, and few are kept until then. */
    static <I, O> void each(List<I> things, Work<I, O> work, Taker<O> taker)
            throws SQLException, IOException, SqlMistakeException {
        ExecutorService threads =
                Executors.newFixedThreadPool(AT_ONCE, task -> new Thread(null, task, "sql-side", STACK));
        try {
            Queue<Future<O>> going = new ArrayDeque<>();
            for (I thing : things) {
                if (going.size() > AT_ONCE) {
                    taker.take(result(going.remove()));
                }
                going.add(threads.submit(() -> work.apply(thing)));
            }
            while (!going.isEmpty()) {
                taker.take(result(going.remove()));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static <O> O result(Future<O> task) throws SQLException, IOException, SqlMistakeException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SQLException mistake) {
                throw mistake;
            }
            if (e.getCause() instanceof SqlMistakeException mistake) {
                throw mistake;
            }
            if (e.getCause() instanceof IOException lost) {
                throw lost;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            throw new IllegalStateException("only the end of the process ends it", e);
        }
    }
}
