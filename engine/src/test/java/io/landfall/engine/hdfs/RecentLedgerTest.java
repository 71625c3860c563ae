package io.landfall.engine.hdfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentLedgerTest {
    private static final String DATASET = "days";
    private static final UnitRef MANY = new UnitRef(DATASET, "u0123456789abcdef");

    @TempDir
    Path root;

    private Hdfs hdfs;
    private long seconds;

    @BeforeEach
    void connect() throws IOException {
        hdfs = Hdfs.connect("file://" + root);
    }

    @Test
    void readsNoOlderUnitThanItNeeds() throws IOException {
        write(UnitRef.of(file("old", 1)), new byte[] {'{'});
        write(
                MANY,
                Ledger.lines(Stream.of("a", "b", "c")
                        .map(name -> LedgerEntry.of(MANY, file(name, 1)).build())
                        .toList()));
        seal("d", 1);

        assertThat(counting(3)).containsExactlyInAnyOrder(file("b", 1), file("c", 1), file("d", 1));
    }

    @Test
    void goesFurtherBackPastFilesThatFailed() throws IOException {
        seal("a", 1);
        for (int number = 0; number < 12; number++) {
            FileRef file = file("bad-" + number, 1);
            write(
                    UnitRef.of(file),
                    Ledger.lines(List.of(LedgerEntry.of(UnitRef.of(file), file)
                            .failed(new LedgerEntry.Failure("landing", "empty", "it is empty"))
                            .build())));
        }

        assertThat(counting(2)).containsExactly(file("a", 1));
        assertThat(new RecentLedger(hdfs, DATASET).failed()).hasSize(12);
    }

    @Test
    void aUnitThatWasWrittenAgainDoesNotHideALaterGeneration() throws IOException {
        seal("a", 2);
        write(MANY, Ledger.lines(List.of(LedgerEntry.of(MANY, file("a", 1)).build())));

        assertThat(counting(1)).containsExactly(file("a", 2));
    }

    private List<FileRef> counting(int files) throws IOException {
        return new RecentLedger(hdfs, DATASET)
                .counting(files, entry -> true).stream().map(LedgerEntry::file).toList();
    }

    private static FileRef file(String name, int generation) {
        return new FileRef(DATASET, FileRef.idOf(DATASET, name), generation, name);
    }

    private void seal(String name, int generation) throws IOException {
        FileRef file = file(name, generation);
        write(
                UnitRef.of(file),
                Ledger.lines(List.of(LedgerEntry.of(UnitRef.of(file), file).build())));
    }

    private void write(UnitRef unit, byte[] lines) throws IOException {
        hdfs.write(Layout.ledger(unit), lines);
        Files.setLastModifiedTime(root.resolve(Layout.ledger(unit)), FileTime.from(Instant.ofEpochSecond(++seconds)));
    }
}
