package io.landfall.history.comparison;

import static io.landfall.history.comparison.StoredDataset.DATE;
import static io.landfall.history.comparison.StoredDataset.DECIMAL;
import static io.landfall.history.comparison.StoredDataset.HEADER;
import static io.landfall.history.comparison.StoredDataset.INTEGER;
import static io.landfall.history.comparison.StoredDataset.KEY;
import static io.landfall.history.comparison.StoredDataset.contract;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Decide;
import io.landfall.history.decision.Step;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.RowHashes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints how long it takes to decide changes of large datasets. docs/performance.md has the command. */
@Tag("long")
@SuppressWarnings("SystemOut") // the figures are its result
class RowsAtScaleTest {
    private static final long MILLION = 1_000_000;
    private static final int SMALL_ROWS = 20;

    private final StoredDataset data;

    RowsAtScaleTest(@TempDir Path root) throws IOException {
        data = new StoredDataset(root);
    }

    /** A dataset that gets one unit after the other. */
    private final class Growing {
        private final DatasetState state = new DatasetState();
        private final RelationRules rules;
        private final StoredVersionRows rows;
        private double millis;
        private List<Message> notes = List.of();

        Growing(DatasetContract contract) {
            rules = new RelationRules(contract);
            rows = new StoredVersionRows(data.tables.hdfs(), rules);
        }

        Effect send(List<Stream<String>> files) throws Exception {
            return seal(data.store(rules.contract(), files));
        }

        Effect seal(List<LedgerEntry> entries) throws Exception {
            long begin = System.nanoTime();
            List<Step> steps = new ArrayList<>();
            for (LedgerEntry entry : entries) {
                rows.arriving(entry, data.tables.summary(entry.file()));
                Optional<Span> span = rows.span(Version.Stored.of(entry));
                steps.add(new Step.Arrive(
                        Version.of(entry, new Version.Facts("", span, Optional.empty(), Optional.empty())), Map.of()));
            }
            Change change = new Decide(rules, rows)
                    .change(
                            state,
                            new Change.Cause(
                                    Change.Kind.ARRIVAL, entries.get(0).unit(), Instant.EPOCH, "", Message.NONE, 0),
                            steps);
            notes = rows.notes(change.versions().get(0));
            state.apply(change);
            rows.know(change.versions());
            millis = (System.nanoTime() - begin) / 1e6;
            return change.effect();
        }

        void print(String what) {
            System.out.printf(
                    Locale.ROOT,
                    "%s: %.1f s in a heap of %d MB%n",
                    what,
                    millis / 1e3,
                    Runtime.getRuntime().maxMemory() >> 20);
        }
    }

    private static Stream<String> lines(long first, long count, LongFunction<String> line) {
        return LongStream.range(first, first + count).mapToObj(line);
    }

    @Test
    void mergesAMillionScatteredKeysIntoTwentyMillion() throws Exception {
        Growing dataset = new Growing(contract(INTEGER + KEY, DATE, DECIMAL, "series: overlapping"));
        for (int file = 0; file < 20; file++) {
            dataset.send(List.of(lines(file * MILLION, MILLION, id -> id + ",2026-03-01,EUR,1")));
        }

        Effect effect = dataset.send(List.of(lines(0, MILLION, n -> 20 * n + ",2026-03-01,EUR,1.01")));

        dataset.print("a million keys into 20 million");
        assertThat(List.of(effect.added(), effect.changed(), effect.removed())).containsExactly(0L, MILLION, 0L);
        assertThat(effect.totals().get(0).amount()).isEqualTo("10000.00");
    }

    @Test
    void overwritesAFileOfFifteenMillionRows() throws Exception {
        DatasetContract contract = contract(INTEGER, DATE, DECIMAL);
        Growing dataset = new Growing(contract);
        dataset.send(List.of(lines(0, 15 * MILLION, id -> id + ",2026-03-01,EUR,1")));
        Version old = dataset.state.counting().get(0);
        FileRef again = new FileRef("sales", old.path(), 2, old.name());
        Stream<String> edited = lines(
                -1, 15 * MILLION + 1, id -> id < 0 ? HEADER : id + ",2026-03-01,EUR," + (id % 1_000 == 0 ? 2 : 1));

        Effect effect = dataset.seal(List.of(data.tables
                .store(contract, UnitRef.of(again), Map.of(again, edited))
                .get(0)
                .build()));

        dataset.print("15 million rows overwritten");
        assertThat(List.of(effect.added(), effect.changed(), effect.removed())).containsExactly(0L, 15_000L, 0L);
    }

    @Test
    void samplesLargeFilesWithoutAKeyAndStillFindsAWindowThatMovedOn() throws Exception {
        Growing dataset = new Growing(contract(INTEGER, DATE, DECIMAL, "series: additions"));
        dataset.send(List.of(lines(0, MILLION + 1, id -> id + ",2026-03-01,EUR,1")));
        dataset.send(List.of(lines(5 * MILLION, MILLION + 1, id -> id + ",2026-03-01,EUR,1")));
        assertThat(dataset.notes).map(Message::code).containsExactly("search.sampled");

        dataset.send(List.of(lines(MILLION / 2, MILLION + 1, id -> id + ",2026-03-01,EUR,1")));

        dataset.print("a question about a million rows");
        assertThat(dataset.state.doubted()).hasSize(1);
    }

    /** All files have the same day, so spans rule out nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"no key", "growing keys", "random keys"})
    void sealsASmallFileIntoAHundredThousand(String keys) throws Exception {
        DatasetContract contract =
                contract(INTEGER + (keys.equals("no key") ? "" : KEY), DATE, DECIMAL, "series: additions");
        LongFunction<Stream<String>> file = number -> lines(
                number * SMALL_ROWS,
                SMALL_ROWS,
                id -> (keys.equals("random keys") ? RowHashes.mix(id) >>> 8 : id) + ",2026-03-01,EUR,1");
        Growing few = new Growing(contract);
        Growing many = new Growing(contract);
        few.send(LongStream.range(0, 100).mapToObj(file).toList());
        for (int first = 0; first < 100_000; first += 2_000) {
            many.send(LongStream.range(first, first + 2_000).mapToObj(file).toList());
        }
        many.print(keys + ", the last unit of 2,000 files");
        double[][] millis = new double[2][41];
        for (int run = 0; run < 82; run++) {
            Growing dataset = run % 2 == 0 ? few : many;
            assertThat(dataset.send(List.of(file.apply(100_000 + run))).added()).isEqualTo(SMALL_ROWS);
            millis[run % 2][run / 2] = dataset.millis;
        }
        Stream.of(millis).forEach(Arrays::sort);
        System.out.printf(
                Locale.ROOT,
                "%s, median of a file: %.2f ms into 100, %.2f ms into 100,000%n",
                keys,
                millis[0][20],
                millis[1][20]);

        assertThat(many.send(List.of(file.apply(54_321)))).isEqualTo(Effect.NONE);
    }
}
