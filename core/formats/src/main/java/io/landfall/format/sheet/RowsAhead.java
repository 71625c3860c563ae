package io.landfall.format.sheet;

import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Passes on the rows of a sheet. In a long one, another thread reads the next rows and makes their texts meanwhile. */
final class RowsAhead {

    /** Most readers stop within so many rows, and need no thread. */
    private static final int FIRST_ROWS = 20_000;

    private static final int BATCH_BYTES = 512 << 10;

    private RowsAhead() {}

    static void read(SheetCursor rows, Grid.Taker taker) throws IOException {
        for (int count = 1; rows.next(); count++) {
            SheetRow cells = rows.cells().withoutCopies();
            if (!taker.take(new Row(rows.line(), cells))) {
                return;
            }
            if (count == FIRST_ROWS) {
                readRest(rows, cells.fieldsWithTexts(), taker);
                return;
            }
        }
    }

    private static void readRest(SheetCursor rows, int[] wanted, Grid.Taker taker) throws IOException {
        ExecutorService reader = Executors.newSingleThreadExecutor(Daemons.named("rows ahead"));
        try {
            List<Row> batch = List.of();
            do {
                CompletableFuture<List<Row>> next = CompletableFuture.supplyAsync(() -> batch(rows, wanted), reader);
                for (Row row : batch) {
                    if (!taker.take(row)) {
                        return;
                    }
                }
                batch = await(next);
            } while (!batch.isEmpty());
        } finally {
            reader.shutdown();
        }
    }

    private static List<Row> batch(SheetCursor rows, int[] wanted) {
        List<Row> batch = new ArrayList<>();
        try {
            for (int bytes = 0; bytes < BATCH_BYTES && rows.next(); ) {
                SheetRow cells = rows.cells().withoutCopies();
                cells.makeTexts(wanted);
                batch.add(new Row(rows.line(), cells));
                bytes += cells.bytes() + Long.BYTES * cells.size();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return batch;
    }

    /** Throws what the caller's own thread would have thrown, so that a refusal stays one. */
    private static List<Row> await(CompletableFuture<List<Row>> batch) throws IOException {
        try {
            return batch.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw Objects.requireNonNull(failure.getCause());
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException defect ? defect : e;
        }
    }
}
