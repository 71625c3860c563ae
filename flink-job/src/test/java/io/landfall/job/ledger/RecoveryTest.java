package io.landfall.job.ledger;

import static io.landfall.job.ledger.StoredSales.DATASET;
import static io.landfall.job.ledger.StoredSales.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptRows;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Step;
import io.landfall.job.landing.generation.FileHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories whose files were lost with a host, or removed by release 1.1 after a rollback. */
@SuppressWarnings("NullAway.Init") // each test starts with its own contract
class RecoveryTest {
    private StoredSales sales;
    private Commits process;

    @TempDir
    private Path folder;

    private void start(String series) throws IOException {
        sales = StoredSales.local(folder, series.isEmpty() ? "" : "series, value: " + series);
        process = sales.process();
    }

    private Change put(String name, String rows) throws IOException {
        return sales.seal(process, sales.next(name, rows.replace(' ', '\n')));
    }

    private void lose(Change change) throws IOException {
        sales.hdfs.delete(HistoryLayout.change(DATASET, change.number()));
        sales.hdfs.write(Recovery.folder(DATASET) + "/" + change.number(), new byte[0]);
    }

    private void lose(String id) throws IOException {
        UnitRef unit = new UnitRef(DATASET, id);
        removeParts(sales.hdfs.ledger().entries(unit).orElseThrow().get(0));
        sales.hdfs.delete(Layout.ledger(unit));
        sales.hdfs.write(Recovery.folder(DATASET) + "/" + id, new byte[0]);
    }

    private void removeParts(LedgerEntry entry) throws IOException {
        for (Part part : entry.parts(Part.Kind.CURATED)) {
            sales.hdfs.delete(part.path());
        }
    }

    private void restart() throws IOException {
        process = sales.process();
        sales.follow(process, process.catchUp(DATASET));
        assertThat(sales.hdfs.names(Recovery.folder(DATASET))).isEmpty();
    }

    private List<String> rows() throws IOException {
        DatasetState state = sales.state();
        new History(sales.hdfs, DATASET).entries(state.counting());
        List<String> rows = new ArrayList<>();
        for (Version version : state.counting()) {
            List<String> lines = sales.text(version.stored().sha256()).lines().toList();
            for (int row = 1; row <= lines.size(); row++) {
                if (!state.ended(version.id()).contains(row)) {
                    rows.add(lines.get(row - 1));
                }
            }
        }
        return rows.stream().sorted().toList();
    }

    private List<String> failed() throws IOException {
        return sales.hdfs.ledger().failed(DATASET).stream()
                .map(entry -> entry.file().name())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void keepsAllVersionsOfAPathWhicheverChangeIsLost(int lost) throws Exception {
        start("overlapping");
        List<Change> changes = List.of(
                put("a", "1,1 2,1"),
                put("b", "9,1"),
                put("a", "2,2 3,2"),
                sales.withdraw(process, "b"),
                put("a", "3,3 4,3"));
        lose(changes.get(lost));
        restart();

        assertThat(rows()).containsExactly("1,1", "2,2", "3,3", "4,3");
        assertThat(new History(sales.hdfs, DATASET)
                        .change(changes.get(lost).number())
                        .orElseThrow()
                        .cause()
                        .reason()
                        .english())
                .contains("this change was lost");
        assertThat(sales.hdfs.ledger().counting(DATASET))
                .map(entry -> sales.text(entry.sha256()))
                .containsExactly("3,3\n4,3");
    }

    /** A step is rows under the name "a", or a command. "?" loses its change, and "!" also its unit. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            additions | 1,1; ?withdraw; 5,1                         | 5,1
            additions | ?1,1 2,1; ?withdraw; 1,1 2,2                | 1,1 2,2
            additions | 1,1; ?withdraw; 5,1; ?withdraw; 7,1         | 7,1
            additions | 1,1; withdraw; reinstate; ?1,2; 1,3         | 1,3
            additions | ?1,1; withdraw; reinstate                   | 1,1
            additions | 1,1; ?withdraw; reinstate                   | 1,1
            additions | 1,1 2,1; ?1,1 2,2; 1,1 2,3                  | 1,1 2,3
            additions | 1,1 2,1; !1,1 2,2; 1,1 2,3                  | 1,1 2,3
            additions | ?1,1 2,1; ?1,1 2,2; 1,1 2,3                 | 1,1 2,3
            additions | 1,1 2,1; ?1,1 2,2; ?1,1 2,3; 1,1 2,4        | 1,1 2,4
            ''        | 1,1; ?2,1; 3,1                              | 3,1
            ''        | 1,1; !2,1; 3,1                              | 3,1
            """)
    void aLaterGenerationHidesNoLostChange(String series, String steps, String counting) throws Exception {
        start(series);
        List<Change> lostChanges = new ArrayList<>();
        List<String> lostUnits = new ArrayList<>();
        for (String step : steps.split("; ", -1)) {
            String action = step.replaceFirst("^[?!]", "");
            Change change = switch (action) {
                case "withdraw" -> sales.withdraw(process, "a");
                case "reinstate" ->
                    sales.command(process, new Step.Restore(file("a", 1).key()));
                default -> put("a", action);
            };
            if (!action.equals(step)) {
                lostChanges.add(change);
            }
            if (step.startsWith("!")) {
                lostUnits.addAll(change.units());
            }
        }
        assertThat(rows()).as("before the loss").containsExactly(counting.split(" ", -1));
        for (Change change : lostChanges) {
            lose(change);
        }
        for (String unit : lostUnits) {
            lose(unit);
        }
        restart();

        assertThat(rows()).containsExactly(counting.split(" ", -1));
        assertThat(sales.hdfs.ledger().counting(DATASET))
                .map(entry -> sales.text(entry.sha256()))
                .containsExactly(counting.replace(' ', '\n'));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostBytesCountWhenTheyComeAgain(boolean isOpen) throws Exception {
        start("additions");
        put("a", "1,1");
        if (!isOpen) {
            sales.seal(
                    process,
                    sales.next("a", "broken,1")
                            .failed(new LedgerEntry.Failure("parsing", "unreadable", Message.text("?"))));
        }
        lose(file("a", 1).key());
        if (isOpen) {
            sales.hdfs.write(Layout.queue(UnitRef.of(file("a", 1))), new byte[0]);
        }
        restart();
        assertThat(rows()).isEmpty();
        List<Place> holding = sales.state().placesOf(file("a", 1).key());

        sales.seal(process, isOpen ? sales.entry("a", 1, "1,1") : sales.next("a", "1,1"));
        assertThat(rows()).containsExactly("1,1");
        assertThat(holding).isEmpty();
    }

    @Test
    void keepsAnswersAndTakesALostFileAgain() throws Exception {
        start("additions");
        put("a", "1,1 2,1");
        put("b", "2,2 3,2");
        sales.command(process, new Step.Reply(file("b", 1).key(), "", Doubt.Answer.UPDATE));
        put("c", "7,1 8,1");
        put("c", "7,1 8,2");
        put("d", "9,1");
        lose(file("c", 2).key());
        lose(file("b", 2).key());
        restart();
        assertThat(rows()).containsExactly("1,1", "2,2", "3,2", "7,1", "8,1", "9,1");
        assertThat(failed()).containsExactly("b", "c");
        assertThat(sales.hdfs.ledger().counting(DATASET)).hasSize(4);

        put("b", "2,2 3,2");
        put("c", "7,1 8,2");
        assertThat(rows()).containsExactly("1,1", "2,2", "3,2", "7,1", "8,2", "9,1");
        assertThat(failed()).isEmpty();
        assertThat(sales.state().doubted()).isEmpty();
    }

    @Test
    void asksAgainIfTheAnswerIsLost() throws Exception {
        start("additions");
        put("a", "1,1 2,1");
        put("b", "2,2 3,2");
        lose(sales.command(process, new Step.Reply(file("b", 1).key(), "", Doubt.Answer.REFUSE)));
        restart();

        assertThat(rows()).containsExactly("1,1", "2,1");
        assertThat(sales.hdfs.ledger().waiting(DATASET))
                .map(entry -> entry.file().name())
                .containsExactly("b");
    }

    @Test
    void failsEachFileOfALostUnitButKeepsAWithdrawnOneOut() throws Exception {
        start("additions");
        ClosedUnit many = sales.many(0, 2);
        process.seal(many);
        put("a", "1,1");
        sales.withdraw(process, "a");
        sales.withdraw(process, "1-0");
        lose(many.unit().id());
        lose(file("a", 1).key());
        restart();
        put("a", "1,1");

        assertThat(rows()).isEmpty();
        assertThat(failed()).containsExactly("0-0");
        assertThat(new FileHistory(sales.hdfs)
                        .of(DATASET, file("1-0", 1).fileId())
                        .next())
                .isEqualTo(3);
    }

    @Test
    void adoptsWhatRelease11HasErasedOrLetExpire() throws Exception {
        start("");
        put("old", "1,1");
        put("a", "2,1");
        put("b", "3,1");
        sales.withdraw(process, "a");
        LedgerEntry erased = new FileHistory(sales.hdfs).entry(file("a", 1)).orElseThrow();
        removeParts(erased);
        sales.hdfs.write(erased.path(), Ledger.lines(List.of(erased.erased())));
        removeParts(new FileHistory(sales.hdfs).entry(file("old", 1)).orElseThrow());
        sales.hdfs.write(Layout.keptRows(DATASET), Json.bytes(new KeptRows(erased.sealedAt())));
        restart();

        assertThat(sales.state().version(erased.file().key()).orElseThrow().status())
                .isEqualTo(Decision.Status.ERASED);
        sales.command(process, new Step.Restore(erased.file().key())); // only admits the next copy
        assertThat(rows()).containsExactly("3,1");
    }
}
