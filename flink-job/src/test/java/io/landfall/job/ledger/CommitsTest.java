package io.landfall.job.ledger;

import static io.landfall.job.ledger.StoredSales.DATASET;
import static io.landfall.job.ledger.StoredSales.file;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.event.EventData.FileWithdrawn;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.event.Endings;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Snapshots;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.Successor;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.text.Sha256;
import io.landfall.history.decision.Step;
import io.landfall.job.RealHdfs;
import io.landfall.job.RunningJob;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.landing.generation.ReprocessFile;
import io.landfall.job.landing.generation.Reservations;
import io.landfall.job.ledger.entry.Entries;
import io.landfall.job.ledger.log.ChangeLog;
import io.landfall.job.ledger.log.Committed;
import io.landfall.job.ledger.log.UnsettledPaths;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes that are lost at each step of a commit, that race, or that find what release 1.1 wrote. */
class CommitsTest {
    private static final String ROWS = "1,10\n2,10\n3,10";
    private static final String EDITED = "1,10\n2,10\n3,15";

    private StoredSales sales;
    private Hdfs hdfs;

    @BeforeEach
    void makesARoot(TestInfo test, @TempDir Path folder) throws IOException {
        sales = RunningJob.usesClusters(test)
                ? new StoredSales(RealHdfs.shared().root(), folder)
                : StoredSales.local(folder, "");
        hdfs = sales.hdfs;
    }

    /** Leaves HDFS as it was just after a change was written. */
    private void takeBackLedgerFiles(Change change) throws IOException {
        for (String unit : change.units()) {
            hdfs.move(
                    Layout.ledger(new UnitRef(DATASET, unit)),
                    ChangeLog.staged(DATASET, change.number(), Sha256.hex(Json.bytes(change)), unit));
        }
    }

    private Committed command(Step step) throws Exception {
        return sales.process()
                .commit(
                        DATASET,
                        new Change.Cause(Change.Kind.ANSWER, "command", Instant.now(), "ann", Message.NONE, 0),
                        List.of(step));
    }

    private FileHistory.OfFile generations(String name) throws IOException {
        return new FileHistory(hdfs).of(DATASET, file(name, 1).fileId());
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aUnitCountsOnceIfItsProcessIsLostBeforeOrAfterItsChange(boolean before) throws Exception {
        sales.process().seal(sales.unit("a", 1, ROWS));
        ClosedUnit unit = sales.unit("b", 1, "4,1");
        Committed lost = sales.process().seal(unit);
        takeBackLedgerFiles(lost.change());
        if (before) {
            hdfs.delete(HistoryLayout.change(DATASET, 2));
        }
        assertThat(sales.counting()).containsExactly("a");

        sales.process().seal(sales.unit("c", 1, "5,1"));
        assertThat(sales.counting()).hasSize(before ? 2 : 3);
        assertThat(sales.process().seal(unit).events()).isEqualTo(lost.events());
        assertThat(sales.counting()).containsExactly("a", "b", "c");
        assertThat(sales.state().number()).isEqualTo(3);
        assertThat(hdfs.names(ChangeLog.staged(DATASET))).isEmpty();
    }

    @Test
    void aConflictThatAnEarlierReleaseMissedIsListedOnceAndChangesNoRow() throws Exception {
        sales.process().seal(sales.unit("a", 1, ROWS));
        Change arrival =
                sales.process().seal(sales.unit("b", 1, "3,10\n4,10\n5,10")).change();
        assertThat(sales.state().doubted()).hasSize(1);
        ObjectNode unnoticed = (ObjectNode) Json.read(Json.bytes(arrival), JsonNode.class);
        ((ObjectNode) unnoticed.at("/versions/0/decision")).remove("doubt");
        hdfs.write(HistoryLayout.change(DATASET, 2), Json.bytes(unnoticed));
        sales.process().catchUp(DATASET);
        assertThat(sales.state().doubted()).isEmpty();
        hdfs.delete(ChangeLog.reviewed(DATASET));

        sales.process().catchUp(DATASET);
        sales.process().catchUp(DATASET);

        assertThat(sales.state().number()).isEqualTo(3);
        assertThat(sales.counting()).containsExactly("a", "b");
        assertThat(sales.state().doubted())
                .singleElement()
                .matches(version -> version.name().startsWith("b")
                        && version.decision().doubt().orElseThrow().options().size() > 1);
    }

    @Test
    void aRepeatedCommandGetsItsChangeAndEventsAgain() throws Exception {
        sales.process().seal(sales.unit("a", 1, ROWS));
        Step undo =
                new Step.Undo(sales.process().seal(sales.unit("b", 1, "4,1")).change());
        Committed lost = command(undo);
        takeBackLedgerFiles(lost.change());

        assertThat(command(undo)).isEqualTo(lost);
        assertThat(lost.events()).extracting(StageEvent::type).containsExactly(EventType.FILE_WITHDRAWN);
        assertThat(sales.counting()).containsExactly("a");
    }

    @Test
    void theNextProcessLetsTheLedgerFollowAnAnswer() throws Exception {
        sales.process().seal(sales.unit("a", 1, ROWS));
        sales.process().seal(sales.unit("b", 1, EDITED));
        List<Claim> lost = command(new Step.Reply(file("b", 1).key(), "", Doubt.Answer.REPLACE))
                .claims();
        assertThat(sales.process().catchUp(DATASET).claims()).hasSize(1).isEqualTo(lost);
        assertThat(generations("a").newestSealed()).isPresent();

        assertThat(sales.process().seal(sales.unit("b", 2, EDITED)).change().effect())
                .isEqualTo(Effect.NONE);
        assertThat(generations("b").newestSealed().orElseThrow().replaces())
                .containsExactly(generations("a").newest().orElseThrow());
        assertThat(new UnsettledPaths(hdfs, DATASET).all()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anEventShowsWhetherAFileWasWithdrawnOrOnlyUndone(boolean withdraws) throws Exception {
        Change arrival = sales.process().seal(sales.unit("a", 1, ROWS)).change();
        Committed ended = command(withdraws ? new Step.Withdraw(file("a", 1).fileId()) : new Step.Undo(arrival));

        assertThat(ended.events())
                .map(event -> Endings.isWithdrawal((FileWithdrawn) event.data()))
                .containsExactly(withdraws);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aVersionThatEndsWhileItIsProcessedAgainStaysEnded(boolean expires) throws Exception {
        Change arrival = sales.process().seal(sales.unit("a", 1, ROWS)).change();
        new ReprocessFile(hdfs)
                .claimVersion(
                        arrival.versions().get(0), "again", entry -> ReprocessFile.Terms.of(entry, Optional.empty()));
        command(expires ? new Step.Expire(Instant.MAX) : new Step.Undo(arrival));
        sales.process().seal(sales.unit("a", 2, ROWS));

        assertThat(sales.counting()).isEmpty();
    }

    @Test
    void aFileThatAnEarlierReleaseReplacedCountsAgainInPlaceOfItsSuccessor() throws Exception {
        sales.writeAsBefore(sales.entry("a", 1, ROWS));
        sales.writeAsBefore(sales.entry("b", 1, "4,1"));
        LedgerEntry again = sales.writeAsBefore(sales.entry("b", 2, "4,1"));
        sales.writeAsBefore(
                sales.entry("a", 2, "").replacedBy(new Successor(again.file(), again.unit(), again.sha256())));
        command(new Step.Restore(file("a", 1).key()));

        assertThat(sales.counting()).containsExactly("a");
    }

    @Test
    void aSavedContractClaimsTenOutdatedFilesAndTheNextScanAll() throws Exception {
        Commits process = sales.process();
        for (int id = 1; id <= 13; id++) {
            process.seal(sales.unit("day-" + id, 1, id + ",10"));
        }
        sales.retypeAmounts();

        List<Claim> first = process.beginCatchUp(DATASET).claims();

        assertThat(first).hasSize(10);
        assertThat(process.catchUp(DATASET).claims()).hasSize(13).containsAll(first);
    }

    @Test
    void aGenerationThatWasReservedInVainIsClosed() throws Exception {
        sales.process().seal(sales.unit("a", 1, ROWS));
        new UnsettledPaths(hdfs, DATASET).mark(file("a", 1).fileId(), 2);
        new Reservations(hdfs).reserve(generations("a"), Optional.empty());
        sales.process().catchUp(DATASET);

        assertThat(generations("a").closed())
                .extracting(LedgerEntry::status)
                .containsExactly(Status.SEALED, Status.DUPLICATE);
        assertThat(sales.counting()).containsExactly("a");
    }

    @Test
    @Tag("heavy")
    void ofTwoProcessesWithTheSameKeysOnlyOneStoresEach() throws Exception {
        List<FutureTask<Commits>> writers = new ArrayList<>();
        for (int writer = 0; writer < 2; writer++) {
            List<ClosedUnit> units = new ArrayList<>();
            for (int key = 0; key < 12; key++) {
                units.add(sales.unit(key + "/" + writer, 1, key + "," + writer));
            }
            writers.add(new FutureTask<>(() -> {
                Commits process = sales.process();
                for (ClosedUnit unit : units) {
                    process.seal(unit);
                }
                return process;
            }));
        }
        writers.forEach(writer -> new Thread(writer).start());
        for (FutureTask<Commits> writer : writers) {
            writer.get();
        }

        assertThat(sales.counting())
                .extracting(LastingAnswers::folderOf)
                .hasSize(12)
                .doesNotHaveDuplicates();
        assertThat(hdfs.ledger().waiting(DATASET)).hasSize(12);
        assertThat(sales.state().number()).isEqualTo(24);
    }

    @Test
    void adoptsWhatAnEarlierReleaseWroteDespiteDamageAndAfterARollback() throws Exception {
        sales.writeAsBefore(sales.entry("a", 1, ROWS));
        sales.writeAsBefore(sales.entry("b", 1, EDITED));
        hdfs.write(
                sales.writeAsBefore(sales.entry("c", 1, "7,1"))
                        .parts(Part.Kind.CURATED)
                        .get(0)
                        .path(),
                new byte[20]);
        sales.process().catchUp(DATASET);
        assertThat(sales.counting()).containsExactly("a", "b", "c");
        assertThat(sales.state().doubted())
                .map(version -> version.decision().doubt().orElseThrow().topic())
                .containsExactlyInAnyOrder(Doubt.Topic.REPEATS, Doubt.Topic.UNCOMPARED);

        takeBackLedgerFiles(
                sales.process().seal(sales.unit("e", 1, ROWS + "\n9,1")).change());
        sales.writeAsBefore(sales.entry("e", 1, ROWS + "\n9,1"));
        sales.writeAsBefore(sales.entry("d", 1, "8,1"));
        sales.writeAsBefore(sales.entry("a", 2, "").withdrawn());
        sales.process().catchUp(DATASET);
        sales.process().catchUp(DATASET);
        assertThat(sales.counting()).containsExactly("b", "c", "d", "e");
        assertThat(sales.state().number()).isEqualTo(3);
    }

    @Test
    void adoptsNothingUntilADamagedEntryIsRestored() throws Exception {
        sales.writeAsBefore(sales.entry("a", 1, ROWS));
        String path = sales.writeAsBefore(sales.entry("b", 1, "4,1")).path();
        byte[] copy = hdfs.readExisting(path);
        hdfs.write(path, new byte[] {'{'});
        CatchUp.one(hdfs, DATASET);
        assertThat(hdfs.exists(HistoryLayout.change(DATASET, 1))).isFalse();

        hdfs.write(path, copy);
        int files = Commits.of(hdfs).read(DATASET, state -> state.counting().size());
        assertThat(files).isEqualTo(2);
    }

    @Test
    void aDamagedChangeLetsFilesFailInsteadOfTheJob() throws Exception {
        sales.process().seal(sales.unit("a", 1, ROWS));
        hdfs.write(HistoryLayout.change(DATASET, 1), new byte[] {'{'});

        assertThat(CatchUp.one(hdfs, DATASET).claims()).isEmpty();
        assertThat(new WriteLedger(hdfs, Clock.systemUTC())
                        .close(
                                UnitRef.of(file("b", 1)),
                                List.of(sales.entry("b", 1, "4,1").failed(Entries.refused()))))
                .extracting(StageEvent::type)
                .containsExactly(EventType.FILE_FAILED);
    }

    @ParameterizedTest
    @CsvSource({
        "REPLACES, replace, North/b",
        "REPLACES, add, North/a North/b",
        "REPLACES, refuse, North/a",
        "SAME_ROWS, store, North/a North/b",
        "FOREIGN_ROWS, store, North/a North/b",
        "FOREIGN_ROWS, refuse, North/a"
    })
    void answersTheQuestionsThatAnEarlierReleaseLeftOpen(Question.Kind kind, String choice, String counting)
            throws Exception {
        LedgerEntry first = sales.writeAsBefore(sales.entry("North/a", 1, ROWS));
        FileRef waiting = file("North/b", 1);
        String rows = kind == Question.Kind.FOREIGN_ROWS ? "S1,1" : EDITED;
        String scope = kind == Question.Kind.REPLACES
                ? Replacing.scope(waiting.fileId(), Replacing.Content.of(first))
                : first.file().fileId();
        Question question = new Question(kind, "", scope, Message.text("?"), List.of());
        sales.writeAsBefore(sales.entry("North/b", 1, rows).failed(Entries.asking(question)));
        new ReprocessFile(hdfs)
                .claimAfter(
                        waiting,
                        "answer",
                        entry -> new ReprocessFile.Terms(
                                entry.contractSha256(),
                                Optional.empty(),
                                Map.of(question.id(), choice),
                                Map.of(),
                                false,
                                ""));
        sales.process().seal(sales.unit("North/b", 2, rows));

        assertThat(String.join(" ", sales.counting())).isEqualTo(counting);
        assertThat(hdfs.ledger().waiting(DATASET)).isEmpty();
    }

    @Test
    @Tag("long")
    void keepsTheNewestTwoSnapshots() throws Exception {
        Commits process = sales.process();
        process.seal(sales.unit("a", 1, ROWS));
        for (int n = 0; n < 600; n++) {
            process.commit(
                    DATASET,
                    Committed.cause(Change.Kind.FOLDER, Instant.now()),
                    List.of(new Step.Presence(file("a", 1).fileId(), n % 2 == 0)));
        }
        assertThat(Snapshots.numbers(hdfs, DATASET)).containsExactly(600L, 400L);
        assertThat(sales.process().seal(sales.unit("b", 1, "4,1")).change().number())
                .isEqualTo(602);
    }

    @Test
    @Tag("long")
    void sealsIntoAHundredThousandFilesAtMostTwiceAsSlowlyAsIntoAHundred(@TempDir Path folder) throws Exception {
        List<StoredSales> both =
                List.of(sales, new StoredSales(RealHdfs.shared().root(), folder));
        List<Commits> processes = both.stream().map(StoredSales::process).toList();
        processes.get(0).seal(sales.many(0, 100));
        for (int unit = 0; unit < 50; unit++) {
            processes.get(1).seal(both.get(1).many(unit, 2_000));
        }
        long[][] nanos = new long[2][41];
        for (int round = 0; round < nanos[0].length; round++) {
            for (int side = 0; side < 2; side++) {
                ClosedUnit unit = both.get(side).unit("new " + round, 1, "2-5-new" + round + ",1");
                long start = System.nanoTime();
                processes.get(side).seal(unit);
                nanos[side][round] = System.nanoTime() - start;
            }
        }
        Stream.of(nanos).forEach(Arrays::sort);
        assertThat(nanos[1][20]).isLessThan(2 * nanos[0][20]);
    }
}
