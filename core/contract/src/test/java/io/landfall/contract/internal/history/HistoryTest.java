package io.landfall.contract.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.current.CurrentRows;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryTest implements LedgerFiles {
    private static final String DATASET = "sales";

    private final Map<String, byte[]> files = new HashMap<>(Map.of(Upgrade.marker(), new byte[0]));
    private int reads;

    @Override
    public List<String> names(String folder) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(folder + "/"))
                .map(path -> path.substring(folder.length() + 1))
                .toList();
    }

    @Override
    public Optional<byte[]> read(String path) {
        reads++;
        return Optional.ofNullable(files.get(path));
    }

    @Test
    void takesAChangeOnlyWhenItsLedgerFileIsThere() throws IOException {
        commit(1, RowSet.NONE);
        LedgerEntry second = commit(2, RowSet.NONE);
        byte[] lines = files.remove(second.path());
        History history = History.read(this, DATASET);
        assertThat(history.state().number()).isEqualTo(1);

        files.put(second.path(), lines);
        assertThat(history.refresh().changes()).extracting(Change::number).containsExactly(2L);
    }

    @Test
    void followsTheLedgerUntilAllPartsKnowHistories() throws IOException {
        LedgerEntry first = commit(1, RowSet.NONE);
        LedgerEntry second = commit(2, RowSet.NONE);
        assertThat(CurrentRows.of(this, DATASET).files()).containsExactly(first, second);

        files.remove(Upgrade.marker());
        assertThat(CurrentRows.of(this, DATASET).files()).containsExactly(second);
    }

    @Test
    void releasedReaderRefusesWhatItCannotExpress() {
        commit(1, RowSet.of(2));
        assertThatThrownBy(() -> CurrentRows.of(this, DATASET)).hasMessageContaining("single rows of sales have ended");
    }

    @Test
    void readsASnapshotInPlaceOfItsChangesUnlessItIsDamaged() throws IOException {
        IntStream.rangeClosed(1, 1_200).forEach(number -> commit(number, RowSet.of(number)));
        files.put(
                Snapshots.path(DATASET, 1_200),
                Snapshots.bytes(History.read(this, DATASET).state()));
        commit(1_201, RowSet.NONE);
        reads = 0;
        DatasetState quick = History.read(this, DATASET).state();
        assertThat(reads).isLessThan(12);
        assertThat(quick.ended(FileRef.idOf(DATASET, "a.csv") + "-g1100")).isEqualTo(RowSet.of(1_100));

        files.put(Snapshots.path(DATASET, 1_200), new byte[] {1});
        DatasetState slow = History.read(this, DATASET).state();
        assertThat(slow.counting()).hasSize(1_201).isEqualTo(quick.counting());
        assertThat(slow.places()).containsExactlyElementsOf(quick.places());
    }

    /** A further version of one path. */
    private LedgerEntry commit(int number, RowSet ended) {
        FileRef file = new FileRef(DATASET, FileRef.idOf(DATASET, "a.csv"), number, "a.csv");
        LedgerEntry entry = LedgerEntry.of(UnitRef.of(file), file)
                .content(Optional.empty(), "hash" + number)
                .build();
        Version version = Version.of(entry, Version.Facts.ofSender(""));
        files.put(entry.path(), Ledger.lines(List.of(entry)));
        files.put(
                HistoryLayout.change(DATASET, number),
                Json.bytes(new Change(
                        number,
                        new Change.Cause(Change.Kind.ARRIVAL, entry.unit(), Instant.EPOCH, "", Message.NONE, 0),
                        "",
                        List.of(entry.unit()),
                        List.of(version.with(version.decision().to(Decision.Status.ACCEPTED, ""))),
                        List.of(),
                        List.of(new Change.Rows(version.id(), ended, RowSet.NONE, RowSet.NONE)),
                        List.of(new Place(file, entry.unit(), Place.Outcome.READ, version.id(), false)),
                        Effect.NONE)));
        return entry;
    }
}
