package io.landfall.contract.internal.history;

import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Copies of a dataset's state, so that a reader need not fold all changes. A snapshot is gzipped lines of JSON, each a piece of the
 * state in the form of a change. Any of them can be deleted.
 */
public final class Snapshots {
    private static final String SUFFIX = ".jsonl.gz";
    private static final int MIN_CHANGES = 200;

    /** Reading a change from HDFS takes about as long as reading so many versions from a snapshot. */
    private static final int VERSIONS_PER_CHANGE = 100;

    private static final int ITEMS_PER_LINE = 1_000;

    private Snapshots() {}

    public static String path(String dataset, long number) {
        return HistoryLayout.snapshots(dataset) + "/" + number + SUFFIX;
    }

    /** The numbers of a dataset's snapshots, the newest first. */
    public static List<Long> numbers(LedgerFiles files, String dataset) throws IOException {
        return files.names(HistoryLayout.snapshots(dataset)).stream()
                .filter(name -> name.matches("\\d{1,18}\\Q" + SUFFIX + "\\E"))
                .map(name -> Long.valueOf(name.replace(SUFFIX, "")))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Whether the changes since the snapshot with a number cost more to read than a new one. */
    public static boolean isDue(DatasetState state, long newest) {
        return state.number() - newest >= Math.max(MIN_CHANGES, state.versions().size() / VERSIONS_PER_CHANGE);
    }

    /** The snapshot of a state whose last change has its ledger files. */
    public static byte[] bytes(DatasetState state) throws IOException {
        List<Version> versions = List.copyOf(state.versions());
        List<Place> places = List.copyOf(state.places());
        List<Version> expired = state.expired();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            for (int from = 0; from <= Math.max(versions.size(), places.size()); from += ITEMS_PER_LINE) {
                List<Change.Rows> rows = piece(versions, from).stream()
                        .map(Version::id)
                        .filter(id ->
                                !state.ended(id).isEmpty() || !state.lost(id).isEmpty())
                        .map(id -> new Change.Rows(id, state.ended(id), RowSet.NONE, state.lost(id)))
                        .toList();
                write(out, state, piece(versions, from), rows, piece(places, from), Optional.empty());
            }
            // After all places, since only a place keeps an expired version known.
            for (int from = 0; from < expired.size(); from += ITEMS_PER_LINE) {
                write(out, state, piece(expired, from), List.of(), List.of(), Optional.empty());
            }
            Closing closing = new Closing(state.closed(), List.of(), state.held(), List.of());
            write(out, state, List.of(), List.of(), List.of(), Optional.of(closing));
        }
        return bytes.toByteArray();
    }

    private static void write(
            OutputStream out,
            DatasetState state,
            List<Version> versions,
            List<Change.Rows> rows,
            List<Place> places,
            Optional<Closing> closing)
            throws IOException {
        Change.Cause cause = new Change.Cause(Change.Kind.ADOPTION, "", Instant.EPOCH, "", Message.NONE, 0);
        out.write(Json.bytes(new Change(
                state.number(),
                cause,
                state.contract(),
                List.of(),
                versions,
                List.of(),
                rows,
                places,
                Effect.NONE,
                closing)));
        out.write('\n');
    }

    private static <T> List<T> piece(List<T> all, int from) {
        return all.subList(Math.min(from, all.size()), Math.min(from + ITEMS_PER_LINE, all.size()));
    }

    /** The state of the newest snapshot; an empty one if there is none. A backup may have a snapshot without its changes, which is passed over. */
    public static DatasetState newest(LedgerFiles files, String dataset) throws IOException {
        for (long number : numbers(files, dataset)) {
            Optional<byte[]> bytes =
                    files.read(HistoryLayout.change(dataset, number)).isPresent()
                            ? files.read(path(dataset, number))
                            : Optional.empty();
            try {
                if (bytes.isPresent()) {
                    return read(bytes.get());
                }
            } catch (IOException | UncheckedIOException e) {
                System.getLogger(Snapshots.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                path(dataset, number) + " is damaged; its changes are read instead",
                                e);
            }
        }
        return new DatasetState();
    }

    private static DatasetState read(byte[] bytes) throws IOException {
        DatasetState state = new DatasetState();
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(new ByteArrayInputStream(bytes)), StandardCharsets.UTF_8))) {
            lines.lines().forEach(line -> state.apply(Json.read(line, Change.class)));
        }
        return state;
    }
}
