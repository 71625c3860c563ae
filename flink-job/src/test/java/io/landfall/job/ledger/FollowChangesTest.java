package io.landfall.job.ledger;

import static io.landfall.job.ledger.StoredSales.DATASET;
import static io.landfall.job.ledger.StoredSales.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.landfall.contract.answer.Replacing;
import io.landfall.contract.current.CurrentRows;
import io.landfall.contract.event.EventData.FileWithdrawn;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.ImpossibleStepException;
import io.landfall.history.decision.Step;
import io.landfall.job.ledger.log.Committed;
import io.landfall.job.ledger.log.UnsettledPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What programs of release 1.1 read agrees with the history. {@code -Dseed=7 -Dsteps=200} tries another and longer one. */
class FollowChangesTest {
    private static final LedgerEntry.Failure UNREADABLE =
            new LedgerEntry.Failure("parsing", "unreadable", Message.text("?"));

    private final Random random = new Random(Long.getLong("seed", 1));
    private final List<String> played = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "publish, value: {sameKey: last}",
                "series, value: additions",
                "series, value: overlapping",
                "series, value: snapshots"
            })
    void ledgerAndCurrentRowsFollowARandomHistory(String property) throws Exception {
        StoredSales sales = StoredSales.local(folder, property);
        Commits process = sales.process();
        for (int step = 0; step < Integer.getInteger("steps", 30); step++) {
            try {
                play(sales, process);
            } catch (ImpossibleStepException e) {
                played.add("refused");
            }
            assertAgrees(sales, property.contains("sameKey"));
        }
        assertThat(new UnsettledPaths(sales.hdfs, DATASET).all())
                .as("%s", played)
                .isEmpty();
    }

    private void play(StoredSales sales, Commits process) throws IOException, ImpossibleStepException {
        DatasetState state = sales.state();
        List<Version> versions = List.copyOf(state.versions());
        String name = "file" + random.nextInt(3);
        int action = versions.size() < 2 ? 0 : random.nextInt(12);
        if (action <= 4) {
            int first = 1 + 3 * random.nextInt(2);
            String rows = IntStream.range(first, first + 2 + random.nextInt(3))
                    .mapToObj(id -> id + "," + random.nextInt(2))
                    .collect(Collectors.joining("\n"));
            played.add(name + (action == 4 ? " fails" : " = " + rows.replace('\n', ' ')));
            failing.remove(name);
            if (action == 4) {
                failing.add(name);
                sales.seal(process, sales.next(name, "broken," + played.size()).failed(UNREADABLE));
            } else {
                changes.add(sales.seal(process, sales.next(name, rows)));
            }
        } else if (action <= 7 && !state.doubted().isEmpty()) {
            Version asked = any(state.doubted());
            Doubt.Answer answer =
                    any(asked.decision().doubt().orElseThrow().options()).answer();
            played.add(answer + " " + asked.name());
            changes.add(sales.command(process, new Step.Reply(asked.id(), "", answer)));
        } else if (action <= 9) {
            Change change = changes.get(changes.size() - 1 - random.nextInt(2));
            played.add("undo " + change.number());
            changes.add(sales.command(process, new Step.Undo(change)));
        } else if (action == 10) {
            Version version = any(versions);
            played.add("reinstate " + version.name() + " " + version.id());
            changes.add(sales.command(process, new Step.Restore(version.id())));
        } else {
            String known = any(versions).name();
            played.add("withdraw " + known);
            failing.remove(known);
            changes.add(sales.withdraw(process, known));
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void assertAgrees(StoredSales sales, boolean hasSameKey) throws IOException {
        DatasetState state = sales.state();
        List<Version> counting = state.versions().stream()
                .filter(version -> hasSameKey ? version.status() == Decision.Status.ACCEPTED : state.rows(version) > 0)
                .toList();
        List<Version> latest = List.copyOf(counting.stream()
                .collect(Collectors.toMap(
                        Version::path,
                        version -> version,
                        BinaryOperator.maxBy(Comparator.comparing(Version::modified))))
                .values());
        List<String> listed = keysOf(sales.hdfs.ledger().counting(DATASET));
        assertThat(listed).as("%s", played).containsAll(keys(latest)).isSubsetOf(keys(counting));
        assertThat(sales.hdfs.ledger().failed(DATASET).stream()
                        .filter(entry -> entry.failure().orElseThrow().equals(UNREADABLE)))
                .as("%s", played)
                .map(entry -> entry.file().name())
                .containsExactlyInAnyOrderElementsOf(failing);
        assertThat(failing)
                .as("%s", played)
                .allMatch(name -> state.place(file(name, 1).fileId())
                        .orElseThrow()
                        .outcome()
                        .isUnread());
        if (hasSameKey
                || counting.stream()
                        .allMatch(version ->
                                state.rows(version) == version.stored().rows())) {
            assertThat(keysOf(CurrentRows.of(sales.hdfs, DATASET).files()))
                    .as("%s", played)
                    .containsExactlyInAnyOrderElementsOf(keys(counting));
        } else {
            assertThatIOException().as("%s", played).isThrownBy(() -> CurrentRows.of(sales.hdfs, DATASET));
        }
    }

    private static List<String> keys(List<Version> versions) {
        return versions.stream().map(version -> version.stored().file().key()).toList();
    }

    private static List<String> keysOf(List<LedgerEntry> entries) {
        return entries.stream().map(entry -> entry.file().key()).toList();
    }

    @Test
    void aFileThatIsLeftOutDuringAnUpgradeKeepsItsReportsInRelease11() throws Exception {
        StoredSales sales = StoredSales.local(folder, "");
        sales.hdfs.delete(Upgrade.marker());
        sales.writeAsBefore(sales.next("a", "1,1\n2,1"));
        sales.writeAsBefore(sales.next("b", "1,1\n2,2"));
        Commits process = sales.process();
        Version amber = process.read(DATASET, DatasetState::doubted).get(0);

        assertThat(process.commit(
                                DATASET,
                                Committed.cause(Change.Kind.ANSWER, Instant.now()),
                                List.of(new Step.Reply(amber.id(), "", Doubt.Answer.REFUSE)))
                        .events())
                .map(event -> Replacing.successor(((FileWithdrawn) event.data()).coded())
                        .isPresent())
                .containsExactly(true);
        assertThat(sales.counting()).hasSize(1);
    }
}
