package io.landfall.publish;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Commits changes in the place of the job. Row r of the v-th version has n = 10 v + r, and a day of month r. */
public abstract class ChangesFixture extends PublishedRowsFixture {
    private static final int ROWS = 3;

    private final Random random = new Random(Long.getLong("seed", 1));
    private final DatasetState state = new DatasetState();
    private final List<String> ids = new ArrayList<>();
    private final Set<Integer> accepted = new TreeSet<>();
    private final Set<Integer> ended = new HashSet<>();

    /** Stores a version, which no change names yet. */
    protected final Version store(FileRef file) throws Exception {
        return store(file, 10 * (ids.size() + 1));
    }

    /** The same with the values of n that follow a number. */
    protected final Version store(FileRef file, int before) throws Exception {
        ids.add(file.key());
        UnitRef unit = UnitRef.of(file);
        Part part = part(
                Part.Kind.CURATED,
                Layout.curated(unit, DAY, 0),
                "SELECT " + before + " + range AS n, make_date(2026, range, 1) AS day, range AS _row, " + of(file)
                        + " FROM range(1, 4)");
        LedgerEntry.Builder entry = LedgerEntry.of(unit, file)
                .ranges(List.of(new RangeResult(0, 0, 9, new RowCounts(ROWS, ROWS, 0, 0), Map.of(), List.of(part))));
        seal(unit, List.of(entry));
        return as(
                Version.of(
                        entry.build(),
                        new Version.Facts(
                                "North", Optional.empty(), Optional.of(DAY.atStartOfDay()), Optional.empty())),
                Decision.Status.ACCEPTED);
    }

    protected static Version as(Version version, Decision.Status status) {
        return version.with(version.decision().to(status, ""));
    }

    /** Makes these the ended rows of a version. */
    protected final Change.Rows end(Version version, long... rows) {
        RowSet now = rows.length == ROWS ? RowSet.ALL : RowSet.of(rows);
        RowSet before = state.ended(version.id());
        return new Change.Rows(version.id(), now.minus(before), before.minus(now), RowSet.NONE);
    }

    protected final void commit(List<Version> versions, Change.Rows... rows) throws IOException {
        commit(versions, List.of(), rows);
    }

    protected final void commit(List<Version> versions, List<Place> places, Change.Rows... rows) throws IOException {
        Change change = new Change(
                state.number() + 1,
                new Change.Cause(Change.Kind.ANSWER, "", SEALED, "", Message.NONE, 0),
                "",
                List.of(),
                versions,
                versions.stream()
                        .flatMap(version -> state.version(version.id()).stream())
                        .toList(),
                List.of(rows),
                places,
                Effect.NONE);
        state.apply(change);
        for (String path : List.of(Upgrade.marker(), HistoryLayout.change("wells-north", change.number()))) {
            Files.createDirectories(hdfs.resolve(path).getParent());
            Files.write(hdfs.resolve(path), Json.bytes(change));
        }
    }

    /** Adds a generation of one file, ends or restores a version, renames it, or ends other rows of it. */
    protected final void changeAtRandom() throws Exception {
        if (ids.size() < 3) {
            commit(List.of(store(file("a.csv", ids.size() + 1))));
            accepted.add(ids.size());
            return;
        }
        int number = 1 + random.nextInt(ids.size());
        Version version = state.version(ids.get(number - 1)).orElseThrow();
        int action = random.nextInt(6);
        if (accepted.add(number)) {
            commit(List.of(as(version, Decision.Status.ACCEPTED)));
        } else if (action == 0) {
            accepted.remove(number);
            commit(List.of(as(version, Decision.Status.EDITED)));
        } else if (action == 1) {
            commit(List.of(version.movedTo(file(random.nextBoolean() ? "a.csv" : "b.csv", 1))));
        } else {
            int[] rows = IntStream.rangeClosed(1, ROWS)
                    .filter(row -> action == 2 || random.nextBoolean())
                    .toArray();
            ended.removeIf(n -> n / 10 == number);
            IntStream.of(rows).forEach(row -> ended.add(10 * number + row));
            commit(List.of(), end(version, IntStream.of(rows).asLongStream().toArray()));
        }
    }

    /** The values of n that count after the random changes, in their order. */
    protected final List<String> counting() {
        return values(false);
    }

    /** The other values of accepted versions. */
    protected final List<String> displaced() {
        return values(true);
    }

    private List<String> values(boolean areEnded) {
        return accepted.stream()
                .flatMap(number -> IntStream.rangeClosed(1, ROWS).mapToObj(row -> 10 * number + row))
                .filter(n -> ended.contains(n) == areEnded)
                .map(String::valueOf)
                .toList();
    }
}
